// The server's error messages by their codes.

/** @type {Fields} */
export const refusals = {
  bad_snooze: "Elige un momento de los próximos {days} días.",
  blocked_elsewhere: "Otro servicio gestiona esta conversación. Bloquea allí al cliente.",
  no_own_history: "En este espacio de trabajo los agentes no tienen historial. Pregunta a un supervisor.",
  passage_not_found: "El mensaje no contiene ese fragmento: selecciónalo de nuevo o elimina todo el mensaje.",
  silence_too_short: "El tiempo de inactividad debe ser de al menos 2 minutos, para que el aviso llegue antes.",
  unknown_disposition: "Esta cola no tiene esa tipificación. Elige una de su lista.",
  unknown_tag: "Esa etiqueta no existe: un administrador puede añadirla en los ajustes.",
  bad_address:
    "{what}: no es válido. Debe tener el formato https://app.example.com/hook, sin espacios, usuario ni contraseña, y con un puerto de 1 a 65535.",
  bad_identifier: "{what}: «{id}» no es válido. Debe tener el formato {example}.",
  call_to_inbox: "Una llamada no puede esperar en una bandeja. Elige una cola o un agente.",
  carried_elsewhere: "Otro servicio gestiona esta conversación. Responde allí o escribe una nota.",
  cluster_away: "El enrutamiento no responde. Vuelve a intentarlo.",
  contact_is_live:
    "Este contacto, u otro que se borra con él, tiene una conversación en curso. Ciérrala y vuelve a borrar.",
  contact_not_held: "Solo puedes editar un contacto mientras atiendes una conversación que él haya iniciado.",
  empty_blank: "La variable «{key}» está vacía. Rellénala.",
  empty_file: "El archivo está vacío.",
  empty_message: "El mensaje está vacío. Escribe un texto o adjunta un archivo.",
  is_a_call: "Esta conversación es una llamada. Habla con el cliente o escribe una nota.",
  no_extension: "«{typed}» no es una extensión ni un teléfono. Debe tener el formato 201 o +34 600 111 222.",
  file_type: "Aquí no se admite este tipo de archivo. Envía uno de estos: {types}.",
  foreign_touchpoint: "Este punto de contacto no lleva a ninguna de tus colas. Elige otro.",
  has_not_written: "Este contacto no ha escrito a este punto de contacto, así que no se le puede escribir por ahí.",
  link_spent: "Este enlace ya se usó o ha caducado. `centralita store link` imprime uno nuevo.",
  missing: "{what}: falta este dato.",
  national_phone:
    "«{typed}» no es un teléfono completo mientras no se indique un País. Debe tener el formato +34 600 111 222.",
  needs_contact: "Este punto de contacto solo escribe a contactos. Elige uno.",
  needs_right: "Se necesita el permiso «{what}». Pídeselo a un administrador.",
  no_country: "«{code}» no es un código de país, como ES, GB o US.",
  no_customer_id: "Este contacto no tiene ID de cliente para la app. Añade uno primero.",
  no_desk: "No tienes puesto en este espacio de trabajo. Pídeselo a un administrador.",
  no_domain: "No tienes acceso a este espacio de trabajo. Pídeselo a un administrador.",
  no_email: "«{typed}» no es una dirección de correo. Debe tener el formato nombre@example.com.",
  no_host: "{what}: necesita un servidor sin espacios, como en https://example.com/.",
  no_one_email: "Elige una de las direcciones de correo de este contacto, o añade una primero.",
  no_one_phone: "Elige uno de los teléfonos de este contacto, o añade uno primero.",
  no_phone: "«{typed}» no es un teléfono completo. Debe tener el formato +34 600 111 222.",
  no_customer_email:
    "Este caso no tiene el correo electrónico de su cliente. Escribe una nota o contacta con el cliente por otra vía.",
  no_recipient: "Falta el destinatario. Indica una dirección en «Para».",
  no_scheme: "{what}: debe empezar por https:// o http://.",
  no_template: "El proveedor no tiene aprobada esa plantilla. Elige otra.",
  not_in_flow: "Esta conversación ya ha salido de su flujo.",
  outbound_open: "Ya hay una conversación saliente abierta con este cliente. Continúa en ella.",
  outside_queues: "Esto queda fuera de tus colas y equipos.",
  common_password:
    "Esta contraseña es demasiado común o fácil de adivinar. Elige varias palabras sin relación entre sí.",
  idle_minutes:
    "El tiempo de inactividad debe ser de {IDLE_MINUTES_MIN} a {IDLE_MINUTES_MAX} minutos, o quedar vacío para no limitarlo.",
  longest_hours: "La duración máxima debe ser de 1 a {LONGEST_HOURS_MAX} horas.",
  network_length: "En «{given}», el número tras la barra debe ser de 0 a {max}.",
  network_not_allowed:
    "Tu cuenta no permite el acceso desde {address}. Conéctate a la red de la empresa o consulta a un administrador.",
  network_start:
    "«{given}» no es el principio de su red. Escribe {whole} para toda ella, o {address} para una sola dirección.",
  network_unreadable: "«{given}» no es una dirección IP ni una red. Escríbela como 203.0.113.7 o 203.0.113.0/24.",
  own_network_missing: "Estas redes te dejarían fuera. Añade tu propia dirección, {address}.",
  session_ran_out: "Tu sesión ha llegado a su límite de tiempo. Vuelve a iniciar sesión.",
  session_ended: "Tu sesión ha terminado. Vuelve a iniciar sesión.",
  several_customer_ids: "Este contacto tiene varios ID de cliente. Quita los que la app no usa.",
  short_password: "La contraseña necesita al menos {PASSWORD_MIN} caracteres.",
  store_away: "El almacén de mensajes no está disponible. Vuelve a intentarlo.",
  template_empty: "Falta el texto de la plantilla.",
  template_file: "Adjunta solo el archivo que necesita la plantilla.",
  overloaded: "Están empezando demasiadas conversaciones. Vuelve a intentarlo en un momento.",
  too_fast: "Demasiadas peticiones. Vuelve a intentarlo en {seconds} s.",
  topic_in_form: "El formulario previo también tiene un campo «topic». Quítalo o cambia su nombre para usar temas.",
  topic_repeated: "Dos temas se llaman «{name}». Cambia el nombre de uno.",
  too_long: "{what}: tiene {count} caracteres, y el límite es {max}.",
  too_many: "{what}: hay {count}, y el límite es {max}.",
  unknown: "{what}: no existe, o se ha borrado.",
  daily_limit: "Este punto de contacto ha alcanzado un límite diario. Pide a un administrador que lo suba.",
  upload_gone: "Este archivo ha caducado o ya se envió. Adjúntalo de nuevo.",
  wrong_current_password: "La contraseña actual es incorrecta.",

  administrators_locked_out:
    "Ningún administrador podría iniciar sesión. Haz que uno use el inicio de sesión único, o configura un segundo factor.",
  cannot_grant: "Esto afecta al permiso «{right}» donde tú no lo tienes. Pídeselo a un administrador.",
  forecast_year: "{date} está fuera de rango: usa una fecha entre {first} y {last}.",
  forecast_no_history: "No hay histórico anterior a esta semana: impórtalo o elige una semana posterior.",
  forecast_not_all_queues: "Esto afecta a todas las colas y tú solo planificas algunas: elige una de las tuyas.",
  forecast_change_days: "Elige uno o varios días de la misma semana.",
  forecast_change_total: "Un número de conversaciones requiere una cola y un canal: elígelos o usa un porcentaje.",
  forecast_change_times: "El ajuste debe terminar después de empezar, en el mismo día.",
  forecast_change_amount: "El ajuste da una cifra demasiado pequeña o grande: corrige la cantidad.",
  forecast_export_size: "El archivo sería demasiado grande: elige una sola cola.",
  history_not_text: "El archivo no es de texto: guárdalo como CSV en UTF-8.",
  history_no_header: "El archivo no tiene cabecera: su primera línea debe nombrar las columnas start y calls.",
  history_no_rows: "El archivo no tiene filas bajo la cabecera: añade una por intervalo.",
  history_start: "Línea {line}: «{cell}» no es una fecha con hora. Escríbela como 2026-03-02 09:30.",
  history_ambiguous_date: "Línea {line}: en «{cell}» no se distingue el día del mes. Escribe 2026-03-02.",
  history_number: "Línea {line}: «{cell}» no se puede leer como número. Escríbelo como 1234 o 12.5.",
  history_between_intervals: "Línea {line}: {start} no inicia un intervalo. Suma cada 5, 10, 15, 30 o 60 minutos.",
  history_repeated: "Línea {line}: {start} ya está en la línea {other_line}. Usa una fila por intervalo.",
  history_line: "Revisa las comillas, los separadores y las cifras de la línea {line} ({cause}).",
  contract_lengths: "Indica de 1 a {max} duraciones de turno, cada una de 15 minutos a 24 horas.",
  contract_quarter_hours: "Indica los tiempos de los turnos y las pausas en múltiplos de 15 minutos.",
  contract_days: "Permite al menos un día de la semana, de 1 a 7 días por semana y al menos un día seguido.",
  contract_rest: "El descanso entre turnos puede ser de una semana como máximo.",
  contract_daily_hours: "El turno más largo debe caber entre la entrada más temprana y la salida más tardía.",
  contract_too_many_breaks: "Indica {max} pausas como máximo.",
  contract_break_outside: "La pausa {number} debe tener duración y caber en el turno más corto que la incluya.",
  contract_breaks_overlap: "La pausa {number} podría solaparse con otra: haz que una acabe antes de la siguiente.",
  contract_weekly_hours: "El máximo de horas semanales debe estar entre el mínimo y 168.",
  contract_hours_unreachable: "Estos turnos no pueden sumar las horas semanales: cambia las horas, duraciones o días.",
  contract_changed: "Otro usuario ha cambiado este contrato: recárgalo y repite tu cambio.",
  contract_name_taken: "Otro contrato tiene este nombre: elige uno distinto.",
  contract_is_default: "El contrato predeterminado se puede cambiar, pero no eliminar.",
  contract_in_use: "Hay personas con este contrato: asígnales otro primero.",
  contract_shared: "Los contratos son comunes: pide el cambio a quien planifique todo el espacio de trabajo.",
  schedule_too_far: "Elige una semana a menos de un año de hoy.",
  schedule_preferred_hours: "El horario preferido debe terminar después de empezar, el mismo día o el siguiente.",
  schedule_person_changed: "Otro usuario ha cambiado la semana de {name}, y tu cambio no se guardó. Revísala.",
  schedule_changed: "Otro usuario ha cambiado los turnos desde que abriste este resumen: ciérralo y revísalos.",
  schedule_no_need:
    "Una cola de estas personas no tiene necesidad de personal esta semana: calcula antes su previsión y su necesidad.",
  schedule_old_need:
    "La necesidad de personal de esta semana está desactualizada: recalcula la previsión y la necesidad.",
  shift_length: "Un turno debe terminar después de empezar y durar 24 horas como máximo.",
  shift_other_week: "Este turno empezaría en otra semana: añádelo allí.",
  shift_breaks: "Cada pausa debe quedar dentro de su turno, sin solaparse con otra.",
  shifts_overlap: "Esta persona tendría dos turnos a la vez: mueve o quita uno.",
  staffing_no_forecast: "Esta semana no tiene previsión: calcúlala primero.",
  staffing_setting_range: "{what}: debe estar en el intervalo {range}.",
  staffing_too_many_agents: "Una cola necesitaría más de {max} agentes a la vez: revisa la previsión.",
  request_state_changed: "Esta solicitud no está pendiente de ese paso: recarga la página para ver su estado.",
  requests_open_full: "Ya tienes {OPEN_MAX} solicitudes abiertas: retira una o espera una respuesta.",
  requests_daily_full: "Has hecho {DAILY_MAX} solicitudes en 24 horas: espera a mañana o habla con un planificador.",
  leave_hours: "Para una parte del día, elige una fecha, un inicio y un fin posterior, en cuartos de hora.",
  leave_order: "El último día es anterior al primero: corrige las fechas.",
  leave_length: "Una ausencia dura como máximo {DAYS_MAX} días: revisa las fechas o divídela.",
  leave_distant: "Una ausencia debe empezar a menos de {YEARS_MAX} años de hoy: revisa el año.",
  leave_past: "Esta ausencia empieza antes de hoy: elige otro día o pide a un planificador que la registre.",
  leave_overlaps: "Ya hay otra ausencia aprobada o solicitada en ese periodo: elige otras fechas.",
  swap_breaks_rules: "Este cambio no respeta el contrato o las ausencias de {name}: hace falta otro turno o compañero.",
  swap_shift_changed: "Uno de los turnos ha cambiado: hace falta una nueva solicitud con los turnos actuales.",
  swap_started: "Un turno que ya ha empezado no se puede cambiar: elige uno posterior.",
  swap_colleague: "Elige a un compañero de tu equipo o de una de tus colas.",
  swap_already_asked: "Ya has pedido cambiar este turno: retira primero esa solicitud.",
  swap_not_managed:
    "Una de las dos personas está desactivada o no la planificas tú: pídeselo a quien planifique ambas.",
  key_days: "Una clave dura entre 1 y {DAYS_MAX} días.",
  no_single_sign_on:
    "El inicio de sesión único no está configurado. Pide al operador que conecte primero tu proveedor de identidad.",
  person_elsewhere:
    "Esta persona también está en un espacio de trabajo cuyas personas no gestionas. Pídeselo a un administrador.",
  person_without_desk: "Esta persona no tiene puesto. Añádela primero a una cola.",
  role_in_use:
    "«{name}» tiene este rol. Quítalo primero de todas las personas, claves de API y asignaciones de grupos.",
  role_name_taken: "Otro rol tiene este nombre. Elige otro.",
  role_without_rights: "Elige al menos un permiso.",
  role_without_scope: "Elige los espacios de trabajo, las colas o los equipos en los que se aplica el rol.",
  second_factor_is_on: "Ya hay una app de autenticación configurada. Quítala primero.",
  status_twice: "Dos estados se llaman «{name}». Cambia el nombre de uno.",
  team_elsewhere: "Esta persona está en un equipo de otro espacio de trabajo. Quítala allí primero.",
  changed_meanwhile: "Otra persona ha cambiado esto desde que lo abriste. Recarga la página y repite tu cambio.",
  sla_name_taken: "Otra política de SLA tiene este nombre. Elige otro.",
  view_name_taken: "Otra vista compartida tiene este nombre. Elige otro.",
  team_name_taken: "Otro equipo tiene este nombre. Elige otro.",
  wrong_code: "Este código es incorrecto o ya se usó. Espera al siguiente.",

  calibration_needs_reviewers: "Elige al menos dos revisores.",
  quality_out_of_range: "{what}: debe estar entre {min} y {max}.",

  agent_taken: "Otro usuario trabaja como este agente. Elige otro agente.",
  answer_taken: "El nombre «{name}» ya está en uso. Elige otro.",
  bot_address: "La dirección tiene la forma https://bot.example.com/v1, sin espacios, usuario ni contraseña.",
  bot_changed: "Este bot ha cambiado desde que lo abriste: ábrelo de nuevo y repite tu cambio.",
  bot_key: "La clave tiene un espacio o un carácter extraño: cópiala de nuevo.",
  bot_range: "{what}: debe estar entre {min} y {max}.",
  bot_taken: "Otro bot tiene este nombre. Elige otro.",
  connection_name_taken: "Otra conexión se llama «{name}».",
  desk_elsewhere: "Esta persona tiene un puesto en otro espacio de trabajo. Quítalo allí primero.",
  email_taken: "Otro usuario tiene esta dirección de correo.",
  facts_too_short:
    "Los datos de informes deben conservarse al menos tanto como las conversaciones. Indica más días, o 0 para conservarlos indefinidamente.",
  file_limit: "El tamaño máximo de archivo debe estar entre 1 y {max} MB.",
  flow_changed: "Otro usuario ha cambiado este flujo. Vuelve a cargarlo.",
  flow_has_runs: "Hay clientes en este flujo. Bórralo cuando hayan salido.",
  flow_in_use: "Un punto de contacto usa este flujo. Asígnale otro flujo primero.",
  flow_name_taken: "Otro flujo se llama «{name}».",
  flow_unpublished: "Este flujo no existe o aún no está publicado.",
  last_administrator: "La cuenta necesita un administrador. Nombra primero a otro.",
  line_in_use: "El punto de contacto {name} ya tiene {address}. Cámbialo o elimínalo primero.",
  line_of_other_account: "{address} pertenece a otra cuenta. Pide que lo quiten allí primero.",
  mail_not_sent: "El correo no se ha enviado ({cause}). Haz llegar tú el enlace.",
  no_certificate:
    "Esto no es un certificado. Pega el texto desde BEGIN CERTIFICATE hasta END CERTIFICATE, con sus guiones.",
  no_chats: "Los chats nuevos por minuto deben ser 1 o más.",
  no_credential: "Falta la credencial «{name}». Con una nueva dirección del servidor hay que indicarla otra vez.",
  no_ending: "«{word}» no es una extensión de archivo, como pdf o jpg.",
  wallboard_link_ended: "Este enlace de wallboard está incompleto o ya no funciona. Pide uno nuevo a un supervisor.",
  wallboard_links_full:
    "La cuenta ya tiene {LINKS_MAX} enlaces de wallboard. Revoca uno, o usa el mismo en varias pantallas.",
  picture_bytes: "La imagen ocupa {size} KiB y el límite es {max} KiB. Elige una más pequeña.",
  picture_pixels: "La imagen tiene {width} × {height} píxeles. Redúcela a {max} por lado como máximo.",
  pictures_full:
    "Las {PICTURES_MAX} imágenes de la cuenta están en uso o tienen menos de un día. Borra un flujo con imágenes o inténtalo mañana.",
  no_picture: "La imagen debe ser un archivo JPEG o PNG.",
  no_prefix: "«{typed}» no es un prefijo telefónico. Ejemplo: +53.",
  no_server: "«{typed}» no es el nombre de un servidor. Debe tener el formato mail.example.com, sin puerto.",
  no_sign_in: "Este agente no tiene acceso. Dale primero una dirección de correo.",
  no_site:
    "«{lower}» no es un sitio. Debe tener el formato example.com o *.example.com, con otros alfabetos en su forma xn--.",
  nothing_to_test: "No hay nada que probar. Configura primero el webhook de este punto de contacto.",
  own_user: "No puedes aplicarte este cambio desde aquí. Hazlo en tu propia ficha.",
  person_disabled: "Esta persona tiene el acceso desactivado. Actívalo primero.",
  picture_size: "La imagen tiene {width} × {height} píxeles. Usa una cuadrada de al menos {min}.",
  several_sites: "«{lower}» no es un solo sitio. Escribe cada uno en su línea.",
  sheet_empty: "El archivo no tiene preguntas. Pon en cada fila una pregunta y el nombre de su respuesta.",
  sheet_incomplete: "La línea {line} necesita una pregunta y el nombre de su respuesta.",
  sheet_no_text: "El archivo no es de texto. Guárdalo como CSV en UTF-8.",
  sheet_open_quote:
    "La línea {line} abre unas comillas que no se cierran. Ciérralas, o duplica las que van dentro de un texto.",
  sheet_surplus:
    "La línea {line} tiene demasiadas columnas. Pon entre comillas el texto con comas, o nombra las columnas en una cabecera.",
  sheet_too_large:
    "El archivo tiene más de {max} filas, o demasiadas celdas. Quita las filas y columnas que el bot no necesite.",
  sheet_unclear_header:
    "La línea {line} podría ser una cabecera. Empieza el archivo con una cuyos títulos sean pregunta y nombre.",
  template_taken: "Esta colección ya tiene una plantilla con este nombre. Elige otro.",
  unknown_placeholder: "El enlace del contacto tiene «{unknown}», que no se puede rellenar. Usa {known}.",
  used_by_flow: "El flujo publicado «{name}» usa esto. Cambia primero ese flujo.",

  bot_reserved_field:
    "«{name}» no puede ser un campo adicional, porque lo deciden el bot y sus otros ajustes. Quítalo.",

  call_unanswered: "El cliente aún no ha contestado. Espera o cuelga.",
  exchange_away: "No hay conexión con la centralita telefónica. Vuelve a intentarlo o avisa a un administrador.",
  forbidden_number: "Esta línea no puede marcar el {number}. Pide a un administrador que permita su prefijo.",
  own_number: "Esta línea no puede marcar el {number}, que es uno de sus propios números. Usa otro número.",
  barred_number:
    "Esta línea no puede marcar el {number}, porque un administrador ha bloqueado su prefijo. Usa otro número.",
  premium_number:
    "Esta línea no puede marcar el {number}, que es de tarificación adicional. Pide a un administrador que permita su rango.",
  other_country_number:
    "Esta línea no puede marcar el {number}, cuyo país solo comparte el prefijo con uno permitido. Pide a un administrador que permita su código de área.",
  emergency_number:
    "Esta línea no puede marcar el número de emergencia {number}. En una emergencia, usa otro teléfono.",
  emergency_failed: "No se pudo hacer la llamada de emergencia. Usa otro teléfono ahora.",
  agent_call_limit:
    "Has alcanzado el límite diario de llamadas por agente de esta línea, que es {max}. Pide a un administrador que lo aumente.",
  forbidden_phone:
    "Esta línea no puede marcar tu teléfono, {typed}. Cámbialo o pide a un administrador que permita su prefijo.",
  no_line: "Esta línea telefónica está desactivada o no es tuya. Pregunta a un administrador.",
  no_number: "Elige o escribe el número al que llamar.",
  no_own_phone: "Aún no tienes teléfono. Indica tu extensión o tu número.",
  no_room_for_call:
    "Una llamada necesita {needed} puntos y tienes {free} libres. Termina o transfiere antes una conversación.",
  on_a_call: "Estás en una llamada. Cuelga antes de hacer otra.",
  takes_no_calls: "Las llamadas no están entre tus canales. Pregunta a un administrador.",

  mail_minutes: "Una respuesta sin leer se envía tras 1 a {max} minutos. Déjalo vacío para no enviar.",

  no_signing_secret: "Solo las conexiones con un endpoint HTTP tienen secreto de firma.",
  used_by_rule: "La regla «{name}» usa esto. Cambia primero esa regla.",

  model_off: "Esta asistencia está desactivada aquí. Consulta a un administrador.",
  model_budget: "Esta asistencia ha alcanzado su límite diario. Pide a un administrador que lo suba.",
  model_late: "El modelo de lenguaje no respondió a tiempo. Inténtalo de nuevo.",
  model_busy: "El modelo de lenguaje está ocupado. Inténtalo en un momento.",
  model_too_long: "El texto es demasiado largo para el modelo. Acórtalo o pide a un administrador más tokens.",
  model_unusable: "La respuesta del modelo de lenguaje no se puede usar. Inténtalo de nuevo.",
  model_failed: "El modelo de lenguaje no funciona. Pide a un administrador que lo pruebe.",
  index_too_large: "Los artículos no caben en la memoria de búsqueda. Pide al operador que aumente knowledge_mib.",
  daily_limit_range: "Un límite diario debe estar entre 1 y 1.000.000.000, o quedar vacío para usar el predeterminado.",

  password_link_spent: "Este enlace ya se usó o ha caducado. Inicia sesión o pide uno nuevo.",

  round_trip_to_itself: "Es la dirección del propio punto de contacto. Escribe una desde la que puedas responder.",
  round_trip_limit: "El límite es de {max} mensajes de prueba por hora. Vuelve a intentarlo más tarde.",

  import_too_large: "El archivo tiene más de {max} MB. Divídelo.",
  import_too_many_rows: "El archivo tiene más de {max} filas. Divídelo.",
  import_workbook: "El archivo es un libro o un archivo comprimido, como .xlsx. Guarda su hoja como CSV.",
  import_no_text: "El archivo no es texto en UTF-8, UTF-16 ni Windows-1252. Guárdalo como CSV en UTF-8.",
  import_no_rows: "El archivo no tiene filas de datos: ponlas debajo de la cabecera.",
  import_people_header:
    "El archivo no tiene una cabecera con la columna correo. Empiézalo con la línea nombre,correo,rol,colas.",
  import_contacts_header:
    "El archivo no tiene una cabecera con la columna correo, teléfono o id. Empiézalo con una línea como nombre,correo,teléfono.",
  import_templates_header:
    "El archivo no tiene una cabecera con las columnas nombre y texto. Empiézalo con una línea como nombre,texto.",
  import_same_columns: "Las columnas «{first}» y «{second}» significan lo mismo. Quita una.",
  import_open_quote: "La línea {line} abre comillas que no se cierran. Ciérralas, o mira si el archivo está cortado.",
  import_stray_quote:
    "La línea {line} abre comillas que no se cierran al final de su celda. Ciérralas, y duplica las comillas dentro de un texto.",
  import_endless_row: "La fila de la línea {line} no termina en {max} kB. Mira si abre comillas que no se cierran.",
  import_surplus_cells:
    "Tiene {count} celdas, y la cabecera tiene {max}: pon entre comillas la celda que lleve comas o puntos y comas.",
  import_cut_off:
    "El archivo termina dentro de esta fila, así que puede estar cortado. Guárdalo de nuevo, o termina la fila con un salto de línea.",
  import_garbled: "«{text}» tiene letras mal codificadas: corrígelas, y guarda el archivo como CSV en UTF-8.",
  import_failed_formula:
    "«{text}» es un error de la hoja de cálculo. Escribe el valor de nuevo, en una celda con formato de texto.",
  import_columns_left_out: "Estas columnas son desconocidas, y se omiten: {titles}",
  import_read_as_windows:
    "El archivo no está en UTF-8, y se lee como Windows-1252. Revisa los acentos, por ejemplo en la línea {line}.",
  import_no_line_end: "El archivo termina sin salto de línea: comprueba que la línea {line} está completa.",
  import_repeat:
    "Repite la línea {line}: une las dos filas, o quita una. Si no son lo mismo, da a cada una su nombre y su dirección.",
  import_queue_twice: "Varias colas se llaman «{name}»: cambia el nombre de una.",
  import_unknown_queue:
    "Ninguna cola se llama «{names}». Corrige el nombre, o deja que la importación cree las colas que faltan.",
  import_own_role: "Una importación no puede quitarte tu propio rol de administrador: pídeselo a otro administrador.",
  import_no_role: "«{typed}» no es un rol. Escribe agente, supervisor, administrador o ninguno.",
  import_lost_plus: "Los números que empiezan por un prefijo de país recuperan su +, como {number} en la línea {line}.",
  import_two_contacts: "«{first}» y «{second}» son de dos contactos: fusiónalos, o corrige la fila.",
  import_no_address: "Un contacto necesita un correo, un teléfono o un id.",
  import_other_id: "Su dirección es del contacto con el id «{own}», no «{other}». Corrige el id o la dirección.",
  import_values_left_out: "Algunas filas se importan sin uno de sus valores. Mira sus avisos, como en la línea {line}.",
  import_shared_with_row: "Se omite «{value}», porque la línea {line} lo tiene con otro nombre.",
  import_shared_with_contact: "Se omite «{value}», porque es del contacto «{owner}».",
  import_only_shared_with_row:
    "La línea {line} tiene «{value}» con otro nombre. Añade un correo o un ID de esta persona.",
  import_unclear_person:
    "«{value}» es del contacto «{owner}», que puede ser otra persona. Pon en la fila un nombre, y un correo o un id.",
  import_second_phone:
    "Se omite «{other}», porque a cada persona se la llama a un solo teléfono y «{first}» va primero.",
  import_decimals: "«{typed}» parece un número con decimales. Escribe solo las cifras que se marcan.",
  import_overtaken: "Otro contacto ha recibido «{typed}» mientras tanto: importa el archivo de nuevo.",
  import_rounded:
    "«{typed}» ha perdido cifras en una hoja de cálculo: da formato de texto a la columna, y rellénala de nuevo.",
  import_two_numbers:
    "«{text}» puede ser {national} o {abroad}: escríbelo con su +, en una columna con formato de texto.",
  import_no_channel:
    "«{typed}» no es un canal. Escribe chat, app, voz, sms, correo, whatsapp o messenger, o nada para todos.",

  thresholds_crossed: "Un umbral de aviso es mayor que su umbral crítico. Corrige uno de los dos.",
  widget_twice: "Un widget aparece dos veces. Quita uno.",

  bad_rate_limit:
    "{value} no puede ser el límite: escribe un número de 1 a {max}, o déjalo vacío para usar el predeterminado",

  report_file_cut:
    "Este informe tiene demasiadas filas para un archivo. Elige un periodo más corto, menos agrupaciones o un filtro.",
  report_file_early: "Estos días aún se están procesando. Vuelve a intentarlo en unos minutos.",
  report_key_name: "Otra clave tiene este nombre. Elige otro.",

  foreign_report: "Este informe es de {owner}: guarda una copia y cambia esa.",
  report_changed: "Este informe ha cambiado mientras tanto. Cárgalo de nuevo o guarda el tuyo como copia.",
  report_name_taken: "Ya hay un informe llamado «{name}». Elige otro nombre.",
  report_not_shareable: "No tienes permiso para compartir informes. Guárdalo para ti.",
  empty_dashboard: "Un panel necesita al menos un gráfico. Añade uno.",
  chart_needs_grouping: "Este gráfico necesita una o dos agrupaciones. Cámbialas o elige la tabla.",
  heat_map_needs_two: "Un mapa de calor necesita dos agrupaciones. Cámbialas o elige la tabla.",
  combo_needs_two: "Un gráfico combinado necesita una agrupación y al menos dos medidas. Cámbialas o elige la tabla.",
  pivot_needs_two: "Una tabla dinámica necesita dos o tres agrupaciones. Cámbialas o elige la tabla.",
  report_target: "Una medida puede tener un solo objetivo, de 0 o más. Corrige los objetivos.",
  report_column: "La columna «{name}» está repetida, o estas filas no la tienen. Quítala.",
  custom_measure_repeated: "Dos medidas personalizadas se llaman «{name}». Cambia el nombre de una.",
  custom_measure_operands: "La fórmula de «{name}» tiene {count} medidas. Usa de 1 a {max}.",
  custom_measure_unknown:
    "La fórmula de «{name}» tiene «{word}», que no es una medida de estos datos. La más parecida es «{nearest}».",
  custom_measure_unfinished:
    "La fórmula de «{name}» está incompleta. Añade la medida, el número o el paréntesis de cierre que falta.",
  custom_measure_syntax:
    "La fórmula de «{name}» no se entiende a partir de «{text}». Une medidas y números como 0.5 con +, -, * o /.",
  ranking_needs_measure: "El orden necesita una de las medidas del informe. Elige otra.",
  no_report_recipient: "Elige quién recibe el correo.",
  report_schedule_changed: "Este envío ha cambiado mientras tanto. Cárgalo de nuevo.",
  report_mail_under_way: "Hay un correo de este envío en camino: espera a su resultado.",
  no_mail_server:
    "No hay servidor de correo. Pide al operador que inicie Centralita con --smtp smtps://USUARIO:CONTRASEÑA@SERVIDOR?from=DIRECCIÓN.",
  addresses_need_administrator: "Solo un administrador envía informes a otras direcciones. Elige usuarios.",
  report_only_to_self: "No tienes permiso para compartir informes. Quita a los demás destinatarios.",
  recipient_without_access: "{name} no tiene acceso a este espacio de trabajo. Quita a este destinatario.",

  report_zone: "«{zone}» no es una zona horaria. Indica un nombre como Europe/Madrid o UTC.",
  report_day: "«{day}» no es un día. Escríbelo como 2026-10-25.",
  report_period: "Elige días entre {first} y {last}; el primero no puede ser posterior al último.",
  report_no_measure: "Elige al menos una medida.",
  report_not_in_data_set: "El conjunto de datos «{data_set}» no tiene «{name}». Quítalo o elige otro conjunto.",
  report_repeated: "Elige «{name}» una sola vez.",
  report_time_key: "«{id}» no es un valor de «{dimension}». Indica el ID de una fila de esa agrupación.",
  report_not_in_list: "Estas filas no tienen «{name}». Quítalo.",
  report_cursor: "Este cursor no es de esta lista. Empieza de nuevo sin él.",

  rule_changed: "Otra persona ha cambiado esta regla mientras tanto. Vuelve a cargarla.",
  rule_name_taken: "Ya hay otra regla llamada «{name}».",
  rule_not_manual: "Esta regla no se puede ejecutar manualmente ahora. Consulta a un administrador.",
  rule_is_off: "La regla está desactivada o se ha eliminado. Un administrador puede activarla.",
  condition_not_met: "La condición de la regla no se cumple en esta conversación, así que no se hizo nada.",
  fired_too_often:
    "Una regla se ejecuta como máximo {per_conversation} veces por conversación, y {per_hour} veces por hora y contacto.",
  action_is_gone: "La regla ya no tiene esta acción, así que no se puede reintentar.",

  secret_of_lines: "Un secreto tiene una sola línea. Pégalo de nuevo.",
  no_header_name: "«{name}» no sirve como nombre de la cabecera. Un ejemplo: X-Api-Key.",
  no_api_name: "«{name}» no es el nombre de API de un campo. Un ejemplo: {example}.",
  not_my_domain:
    "{host} no da tokens a las aplicaciones. Indica tu dominio, como acme.my.salesforce.com (Configuración, Mi dominio).",
  no_api_version: "«{given}» no es una versión de la API. Un ejemplo: 68.0.",
  no_slack_webhook: "El webhook no es una dirección. Un ejemplo: https://hooks.slack.com/services/T000/B000/XXXX.",
  no_slack_token:
    "Esto no es un token de bot. Empieza por xoxb- y está en OAuth & Permissions, en la aplicación de Slack.",

  set_aside_gone: "Este mensaje ya se pasó a los agentes o se eliminó. Vuelve a cargar la lista.",

  no_exchange:
    "«{typed}» no es la dirección de una centralita. Debe tener el formato pbx.example.com o pbx.example.com:5060.",
  minus_in_prefix:
    "«{typed}» no es un prefijo. Para excluir un rango, añádelo a los prefijos bloqueados, sin el signo menos.",
  no_barred_prefix: "El prefijo bloqueado «{typed}» necesita el código del país. Debe tener el formato +34 803.",
  bad_agent_call_limit: "Las llamadas diarias de un agente deben estar entre 1 y 100.000.",
  queue_has_number: "La cola del {number} ya tiene un número. Una cola solo puede mostrar uno.",
  no_dial_prefix: "«{typed}» no es el comienzo de un número ni de una extensión. Debe tener el formato +34, +34 6 o 2.",
  bad_call_limit: "Un límite de llamadas debe estar entre 1 y {max}, o vacío para usar el predeterminado.",
  no_sip_trace:
    "Esta llamada no tiene traza. Vuelve a intentarlo diez segundos después de que termine, o repite la llamada si es antigua.",
  forbidden_test_number:
    "Esta línea no puede marcar el {number}. Escribe otro teléfono o permite su prefijo en los ajustes.",
  ring_time: "Un teléfono debe sonar entre {min} y {max} segundos.",
  no_home_country: "Para marcar en formato nacional hace falta tu número, con su prefijo de país.",
  trunks_share_port: "Cada troncal necesita su propio puerto local. Da otro al segundo, como 5062.",
  srtp_without_audio: "Solo se puede cifrar el audio que pasa por Centralita. Activa esa opción o quita el cifrado.",
  key_in_certificate: "El certificado incluye su clave privada. Mueve esa parte al campo de la clave privada.",
  no_private_key:
    "El certificado necesita su clave privada, sin frase de contraseña. Pega el texto desde BEGIN PRIVATE KEY hasta END PRIVATE KEY, con sus guiones.",
  key_of_other_certificate:
    "La clave privada no corresponde al certificado. Pega primero tu certificado y después los de sus autoridades.",
  low_port: "El puerto local debe estar entre 1024 y 65535. Déjalo vacío para usar cualquiera libre.",
  no_fixed_port: "Sin registro, la centralita necesita un puerto local fijo. Indica uno, como 5060.",
  no_sip_name: "«{name}» no es un usuario ni una extensión: tiene hasta 64 letras, cifras y * # . _ -",
  music_is_own: "La música necesita una extensión propia: esta llama al mismo punto de contacto.",
  no_peer: "«{typed}» no es una dirección ni una red de la centralita. Debe tener el formato 192.0.2.7 o 192.0.2.0/24.",

  // Cases
  case_has_call: "Este caso tiene una llamada en curso. Termínala primero.",
  case_has_news: "El cliente acaba de escribir de nuevo. Lee primero su mensaje.",
  case_is_closed: "Este caso está cerrado. Inicia una conversación nueva.",
  case_has_no_channel: "Este caso no puede continuar por su último canal. Inicia una conversación desde su contacto.",
  import_bad_time: "Falta una fecha, o está en el futuro.",
  import_other_customer: "Ya hay un caso con este ID, y es de otro cliente.",
  sla_no_target: "La política no tiene objetivos. Indica al menos un plazo.",
  sla_bad_warning: "El aviso necesita un porcentaje de 1 a 99.",
  sla_bad_time: "Un objetivo necesita un plazo mayor que cero y de hasta {days} días.",
  sla_no_schedule: "Las horas de apertura y los días hábiles necesitan un horario. Elige uno.",
  same_case: "Es el mismo caso. Elige otro.",
  case_cannot_split: "Un caso conserva su primera conversación y sus conversaciones paralelas. Elige una posterior.",
  company_name_taken: "Ya hay otra empresa llamada «{name}».",
  company_domain_taken: "Otra empresa ya tiene {domain} como su dominio.",
  company_bad_domain: "«{typed}» no es válido. Escribe su dominio de correo, como example.com.",
  field_not_number: "«{label}» necesita un número, como 1234,50.",
  field_not_date: "«{label}» necesita una fecha, como 2026-12-25.",
  field_not_choice: "«{label}» necesita uno de estos valores: {choices}.",
  unknown_field: "No existe el campo «{name}». Un administrador puede añadirlo en Campos.",
  field_name_taken: "Ya hay otro campo llamado «{name}».",
  field_keeps_type: "No se puede cambiar el tipo de un campo. Añade uno nuevo.",
  field_no_choices: "El campo no tiene opciones. Escribe al menos una.",
  list_too_slow: "Esta lista tarda demasiado. Acótala, por ejemplo por cola o por periodo.",
  lists_busy: "Se están leyendo demasiadas listas. Inténtalo de nuevo en un momento.",
  search_too_wide: "Coinciden demasiados casos. Añade otra palabra.",
  view_is_shared: "Solo los supervisores pueden cambiar las vistas compartidas. Guarda tu propia copia.",
  needs_mailbox: "Hace falta un buzón. Elige uno, o conéctalo primero.",
  case_not_yours: "Este caso es de otro agente o de otra cola. Pídeselo a un supervisor.",
  case_is_offered: "Este caso se está enrutando y sonará al siguiente agente libre.",
  import_no_state: "«{typed}» no es un estado. Escribe open, pending, on hold, solved o closed.",
  import_no_priority: "«{typed}» no es una prioridad. Escribe un número, o normal, high o urgent.",
  import_no_author: "«{typed}» no es un tipo de autor. Escribe customer, agent o note.",
  import_no_customer: "El caso no tiene cliente. Indica una dirección de correo, un teléfono o un nombre.",
  import_value_left_out: "El valor «{value}» no cabe en {name}, y solo se conserva en el historial del caso.",
  import_unseen_message:
    "El cliente ha escrito allí desde que el caso se cambió aquí, y no se avisa a ningún agente. Revisa el caso.",
  import_case_kept: "El caso se cambió aquí, así que su estado y sus demás valores se quedan como están.",
  import_beyond_retention:
    "Se eliminará pronto, porque este espacio de trabajo conserva las conversaciones {retention_days} días.",
  import_missing_author: "Un mensaje no tiene autor. Escribe customer, agent o note.",
  import_mailbox_not_ready: "El buzón aún se está configurando. Inténtalo de nuevo en un momento.",
  import_unclear_time: "«{typed}» no es una fecha clara. Escríbela con el año primero, como en 2026-03-04 09:15.",
  import_no_date: "La fila no tiene fecha. Rellena la columna created o sent.",
  import_which_mailbox:
    "Indica en la columna mailbox el buzón que responde a este caso, tal como aparece en Puntos de contacto.",
  import_case_queue: "No existe la cola «{typed}». Créala o corrige el nombre.",
  import_no_owner: "«{typed}» no es el correo ni el nombre de un único agente, así que el caso queda sin responsable.",
  import_cases_header:
    "El archivo no tiene una cabecera con las columnas id, email y state. Empiézalo con una línea como id,subject,state,email,created,text.",
  import_unknown_team:
    "Ningún equipo se llama «{names}». Corrige el nombre, o deja que la importación cree los equipos que faltan.",
  import_several_teams: "«{typed}» nombra varios equipos, y una persona está en uno como máximo. Deja uno.",
  import_no_capacity: "«{typed}» no es una capacidad. Escribe un número entero de puntos de 1 a 100.",
  import_no_skill:
    "«{typed}» no es una habilidad con su nivel. Escribe un nombre y un número entero de 1 a 100, como facturas:80.",
  import_long_skill:
    "El nombre de la habilidad «{name}» es demasiado largo. Acórtalo, o separa con comas si son varias.",
  import_skill_twice: "La habilidad «{name}» tiene dos niveles. Deja uno.",
  import_queues_header:
    "El archivo no tiene una cabecera con la columna nombre. Empiézalo con una línea como nombre,porcentaje objetivo,segundos objetivo.",
  import_no_seconds: "«{typed}» no es un tiempo. Escribe un número entero de segundos de {min} a {max}.",
  import_no_percentage: "«{typed}» no es un porcentaje. Escribe un número entero de 1 a 100.",
  import_half_target: "Un objetivo de servicio nuevo necesita su porcentaje y sus segundos. Rellena la otra celda.",
  import_yes_or_no: "«{typed}» no es ni sí ni no. Escribe uno de los dos.",
  queue_changed_meanwhile: "Otra persona acaba de cambiar esta cola. Inténtalo de nuevo.",
  channel_target_out_of_range:
    "El objetivo de un canal necesita un porcentaje de 1 a 100 y un tiempo de 1 segundo a 7 días.",
  target_out_of_range: "Un objetivo de servicio necesita un porcentaje de 1 a 100 y un tiempo de 1 segundo a 24 horas.",
  mapping_without_team: "Elige un equipo, o termina el nombre del grupo con * para tomar de él el nombre del equipo.",
  mapping_gives_nothing: "Elige un rol, un equipo, colas o habilidades para los miembros del grupo.",
  several_teams:
    "Sus grupos nombran varios equipos, y una persona solo puede estar en uno. Quítala de los otros grupos.",
  team_set_manually: "A esta persona se la puso manualmente en otro equipo. Sácala de él para que decidan sus grupos.",
  desk_changed_meanwhile: "El puesto de esta persona se cambió en el mismo momento. Inténtalo de nuevo.",
  desk_in_one_workspace:
    "Sus grupos le dan un puesto en otro espacio de trabajo, y una persona solo tiene uno. Cambia los grupos o quita el puesto.",
  mapping_skill:
    "Una habilidad necesita un nombre de {SKILL_BYTES_MAX} bytes como máximo y un nivel de 1 a {LEVEL_MAX}.",
  import_no_queue_name: "«{name}» no es un nombre de cola. Quita esta fila, o escribe un nombre.",
};
