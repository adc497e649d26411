// Recordings and their transcripts.

/** @type {Translation<typeof import("../../en/calls/recordings.js").staff>} */
export const staff = {
  "recording_status.announcing": "Avisando de la grabación…",
  "recording_status.recording": "Grabando",
  "recording_status.pausing": "Aún grabando…",
  "recording_status.paused": "Grabación en pausa",
  "recording_status.resuming": "Reanudando…",
  "recording_status.stopped": "No se graba",
  "recording_status.no_announcement": "No se graba: falló el aviso",
  "recording_status.storage_full": "No se graba: almacenamiento lleno",
  "recording_status.too_long": "La grabación terminó tras 8 horas",
  recording_pause: "Pausar grabación",
  recording_resume: "Reanudar grabación",
  "event.recording_started": "Comenzó la grabación",
  "event.recording_paused": "{name} pausó la grabación",
  "event.recording_resumed": "{name} reanudó la grabación",
  "event.recording_stopped": "La grabación se detuvo porque esta cola no se graba",
  "event.recording_no_announcement": "Esta llamada no se graba porque no se pudo reproducir el aviso",
  "event.recording_storage_full": "Esta llamada no se graba porque el almacenamiento de grabaciones está lleno",
  "event.recording_too_long": "La grabación terminó al llegar al límite de 8 horas",
  "event.recording_deleted": "{name} eliminó la grabación",
  "recording_kind.call": "Grabación de la llamada",
  "recording_kind.voicemail": "Mensaje de voz",
  "recording_state.open": "Se podrá reproducir cuando termine la llamada.",
  "recording_state.finished": "No tienes permiso para reproducirla.",
  "recording_state.expired": "El audio se eliminó al terminar el plazo de conservación.",
  "recording_state.deleted": "Se eliminaron el audio y la transcripción.",
  "recording_player.play": "Reproducir",
  "recording_player.pause": "Pausar",
  recording_position: "Posición",
  recording_speed: "Velocidad",
  recording_play_from: "Reproducir desde {time}",
  recording_download: "Descargar la grabación",
  recording_delete: "Eliminar la grabación",
  recording_delete_text:
    "El audio y su transcripción se eliminan de forma definitiva. El resto de la conversación se conserva.",
  recording_unplayable: "No se pudo cargar el audio. Pulsa Reproducir para intentarlo de nuevo.",
  recording_not_loaded: "No se pudo cargar la grabación.",
  recording_retry: "Reintentar",
  recording_gap: "Falta parte del audio porque no se pudo guardar: {length}.",
  transcript_make: "Transcribir",
  transcript_forbidden: "No tienes permiso para leer su transcripción.",
  transcript_pending: "Se está preparando la transcripción…",
  transcript_delayed: "La transcripción se ha retrasado y se volverá a intentar.",
  transcript_failed: "La transcripción ha fallado.",
  transcript_automatic: "La transcripción es automática y puede contener errores.",
  recording_all_incoming: "Grabar todas las llamadas entrantes y las devoluciones de llamada",
  recording_queues: "Grabar las llamadas de estas colas",
  recording_outgoing: "Grabar las llamadas que hacen los agentes",
  recording_announcement: "Aviso",
  recording_announcement_none: "Elige una locución",
  recording_announcement_hint: "Suena cuando contesta el agente. Si no se puede reproducir, la llamada no se graba.",
  recording_hold: "Seguir grabando mientras el cliente está retenido",
  recording_hold_hint:
    "Un cliente retenido cree que nadie lo escucha. Sin esta opción, ese tiempo queda en silencio en la grabación.",
  recording_access: "Acceso y conservación",
  recording_agents_play: "Los agentes pueden reproducir sus propias llamadas",
  recording_retention: "Días que se conserva el audio de las llamadas",
  recording_retention_hint:
    "Se eliminan las grabaciones más antiguas, también las ya existentes. Déjalo vacío para conservar el audio tanto como su conversación. No se aplica a las transcripciones ni a los mensajes de voz.",
  recording_transcripts: "Transcripciones",
  recording_transcribes: "Transcribir todas las llamadas grabadas",
  recording_transcribes_hint:
    "La voz se envía a tu servidor de transcripción. Quien pueda leer una conversación podrá leer su transcripción.",
  recording_no_server:
    "No se harán transcripciones hasta que conectes un servidor de transcripción en Servidores de voz.",
  recording_language: "Idioma hablado",
  recording_language_detect: "Detectarlo",
  recording_language_hint:
    "Elige uno si todas tus llamadas son en ese idioma, porque unas pocas palabras no bastan para detectarlo.",
  recording_needs_audio: "Solo se pueden grabar las llamadas de las líneas con audio.",
  recording_usage: "Las grabaciones de la cuenta ocupan {used} de {limit} GiB.",
  recording_usage_high:
    "Al llegar al límite no se graban llamadas. Conserva el audio menos días o pide a tu operador que aumente recordings_gib.",
  transcripts_pending: {
    one: "Hay {count} transcripción pendiente.",
    other: "Hay {count} transcripciones pendientes.",
  },
  transcripts_failed: { one: "Ha fallado {count} transcripción.", other: "Han fallado {count} transcripciones." },
  transcripts_retry: "Reintentar las transcripciones fallidas",
};

export const refusals = {
  call_not_recorded: "Esta llamada no se está grabando.",
  recording_forbidden: "No puedes reproducir esta grabación. Pide el permiso a un administrador.",
  recording_is_open: "Esta llamada aún se está grabando. Elimina la grabación cuando termine la llamada.",
  recording_is_pausing: "La grabación aún se está pausando. Inténtalo de nuevo en un momento.",
  recording_needs_announcement: "Las llamadas solo se graban después de un aviso. Elige una de tus locuciones.",
  transcript_needs_server:
    "Este espacio de trabajo no tiene servidor de transcripción. Pide a un administrador que conecte uno.",
};

export const nouns = { recording: "Grabación" };
