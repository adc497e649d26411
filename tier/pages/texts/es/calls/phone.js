// The phone in the browser.

/** @type {Translation<typeof import("../../en/calls/phone.js").staff>} */
export const staff = {
  phone_place: "Atender las llamadas",
  phone_place_browser: "En el navegador",
  phone_place_number: "En un teléfono",
  phone_own_number: "Extensión o número",
  phone_number_needed: "Escribe la extensión o el número de tu teléfono.",
  phone_other_lines: "Algunas de tus líneas no pueden sonar en un navegador. Sus llamadas van a este número.",
  phone_auto_answer: "Contestar automáticamente",
  phone_auto_answer_hint: "Oirás un tono breve, y después el cliente podrá oírte.",
  "phone_device.audioinput": "Micrófono",
  "phone_device.audiooutput": "Altavoz",
  phone_default_device: "Predeterminado del sistema",
  phone_missing_device: "{name} (no disponible)",
  phone_mute: "Silenciar",
  phone_is_muted: "Micrófono apagado",
  phone_unmute: "Activar micrófono",
  phone_move_here: "Continuar en esta ventana",
  phone_in_other_window: "El audio está en otra ventana.",
  "phone_purpose.call": "En una llamada",
  "phone_purpose.consultation": "Un compañero te consulta",
  "phone_purpose.monitoring": "Supervisando una llamada",
  keypad: "Teclado",
  microphone_denied:
    "El micrófono está bloqueado. Permítelo en los ajustes de este sitio, junto a la barra de direcciones del navegador.",
  microphone_untried: "Antes de tu primera llamada, haz la prueba de eco y permite el micrófono.",
  microphone_missing: "No se ha encontrado ningún micrófono. Conecta tus auriculares.",
  microphone_busy: "No se puede abrir el micrófono. Cierra los demás programas que lo usan, o elige otro.",
  microphone_needs_https:
    "Esta página no puede usar el micrófono porque se ha abierto sin HTTPS. Pide a un administrador su dirección https://.",
  microphone_listening_only: "Puedes escuchar, pero no te oyen.",
  microphone_replaced: "Tu micrófono se ha desconectado. La llamada usa ahora {name}.",
  audio_blocked:
    "El audio no llega al servidor de medios. Puede que un cortafuegos o una VPN bloquee su puerto. Prueba otra red, o avisa a un administrador.",
  audio_lost: "Se ha perdido la conexión de audio. Reconectando…",
  audio_needs_click: "El navegador ha pausado el audio de la llamada.",
  audio_turn_on: "Activar el audio",
  "audio_quality.good": "Conexión buena",
  "audio_quality.fair": "Conexión inestable",
  "audio_quality.poor": "Conexión mala",
  audio_figures: "Pérdida de paquetes del {loss} %, fluctuación de {jitter} ms, ida y vuelta de {delay} ms.",
  audio_relayed: "El audio pasa por un repetidor, porque tu red bloquea la ruta directa.",
  echo_start: "Iniciar prueba de eco",
  echo_stop: "Detener prueba de eco",
  echo_about:
    "Ponte los auriculares para oírte como te oiría un cliente. Tus dispositivos aparecen cuando permites el micrófono.",
  echo_speak: "Di algo. Deberías oír tu propia voz.",
  echo_level: "Volumen del eco",
  echo_silent:
    "La conexión funciona, pero no ha vuelto ningún sonido. Revisa el botón de silencio de tus auriculares, o elige otro micrófono.",
};

export const refusals = {
  call_in_other_window: "Esta llamada está en otra ventana.",
  not_on_keypad: "El teclado solo tiene cifras, * y #.",
  no_echo_server: "No hay ningún servidor de medios disponible. Inténtalo de nuevo, o avisa a un administrador.",
};

export const nouns = {
  "keys at once": "teclas a la vez",
  window: "ventana",
};
