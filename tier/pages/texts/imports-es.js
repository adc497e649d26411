/** @type {typeof import("./imports-en.js").staff} */
export const staff = {
  import_content: "Contenido del archivo",
  "import_kind.people": "Personas",
  "import_kind.contacts": "Contactos",
  "import_kind.templates": "Plantillas",
  "import_about.people":
    "Un archivo CSV con las columnas nombre, correo, rol, colas y teléfono. El correo identifica a la persona, y una celda vacía conserva el valor actual.",
  "import_about.contacts":
    "Un archivo CSV con las columnas nombre, correo, teléfono, id y enlace. Cualquier dirección identifica al contacto. Importar añade y sustituye valores; no quita ninguno.",
  "import_about.templates":
    "Un archivo CSV con las columnas nombre, colección, canal, idioma y texto. Cada fila es un texto de una plantilla.",
  "import_export.people": "Exportar personas",
  "import_export.contacts": "Exportar contactos",
  "import_export.templates": "Exportar plantillas",
  import_choose: "Elegir un archivo",
  import_drop: "o suéltalo aquí",
  import_sample: "Archivo de ejemplo",
  import_checking: "Comprobando {name}",
  import_storing: "Importando {name}",
  import_read: "Filas leídas: {count}",
  import_done_of: "{count} de {total} filas",
  import_stop: "Detener",
  import_busy: "Hay una importación en curso. Espera a que acabe, o detenla.",
  import_not_stored: "Detenido. No se ha guardado nada.",
  import_refused: "No se ha importado {name}",
  import_file_changed: "El archivo se ha cambiado o movido. Elígelo de nuevo.",
  import_preview: "Vista previa de {name}",
  import_create_queues: "Crear las colas que faltan ({count}): {names}",
  import_keep_columns: "Guardar las columnas desconocidas como campos de los contactos",
  import_row: "Importar 1 fila",
  import_n_rows: "Importar {count} filas",
  import_nothing_yet: "Aún no se ha guardado nada.",
  import_nothing_to_do: "Este archivo no cambia nada.",
  import_bad_hint: "Las filas con errores se omiten.",
  import_bad_left: "Las filas con errores se han omitido. Corrígelas e importa de nuevo el archivo entero.",
  import_done: "Se ha importado {name}",
  import_stopped: "La importación se ha detenido",
  import_stopped_hint: "Las filas anteriores están guardadas, y no se añadirán dos veces.",
  import_continue: "Continuar",
  import_invite: "Invitar a las personas nuevas",
  import_invite_hint: "Aún no se ha enviado ningún correo.",
  import_rows: "Filas",
  import_line: "Línea",
  import_cause: "Causa",
  import_values: "Valores",
  import_no_such_rows: "No hay filas así.",
  import_shown: "Las primeras {count} de {total}",
  import_more: "Mostrar más",
  import_assign: "Asignar columnas",
  import_file_column: "Columna del archivo",
  import_example: "Ejemplo",
  import_as: "Importar como",
  import_use_columns: "Vista previa con estas columnas",
  "import_outcome.noted": "Con avisos",
  "import_outcome.new": "Nuevas",
  "import_outcome.changed": "Cambiadas",
  "import_outcome.unchanged": "Sin cambios",
  "import_outcome.bad": "Con errores",
  "import_column.none": "Omitir",
  "import_column.first_name": "Nombre de pila",
  "import_column.last_name": "Apellidos",
  "import_column.field": "Campo del contacto",
  "import_column.contact": "Id de Centralita",
  "import_column.name": "Nombre",
  "import_column.email": "Correo",
  "import_column.role": "Rol",
  "import_column.queues": "Colas",
  "import_column.domain": "Dominio",
  "import_column.phone": "Teléfono",
  "import_column.id": "Id",
  "import_column.link": "Enlace",
  "import_column.collection": "Colección",
  "import_column.channel": "Canal",
  "import_column.language": "Idioma",
  "import_column.text": "Texto",
  "import_column.formatting": "Pierde su formato.",
};

/** @type {Fields} */
export const refusals = {
  import_too_large: "El archivo tiene más de {max} MB: divídelo.",
  import_too_many_rows: "El archivo tiene más de {max} filas: divídelo.",
  import_workbook: "El archivo es un libro o un archivo comprimido, como .xlsx: guarda su hoja como CSV.",
  import_no_text: "El archivo no es texto en UTF-8, UTF-16 ni Windows-1252: guárdalo como CSV en UTF-8.",
  import_no_rows: "El archivo no tiene filas de datos: ponlas debajo de la cabecera.",
  import_people_header:
    "El archivo no tiene una cabecera con la columna correo: empiézalo con la línea nombre,correo,rol,colas.",
  import_contacts_header:
    "El archivo no tiene una cabecera con la columna correo, teléfono o id: empiézalo con una línea como nombre,correo,teléfono.",
  import_templates_header:
    "El archivo no tiene una cabecera con las columnas nombre y texto: empiézalo con una línea como nombre,texto.",
  import_same_columns: "Las columnas «{first}» y «{second}» significan lo mismo: quita una.",
  import_open_quote: "La línea {line} abre comillas que no se cierran: ciérralas, o mira si el archivo está cortado.",
  import_stray_quote:
    "La línea {line} abre comillas que no se cierran al final de su celda: ciérralas, y duplica las comillas dentro de un texto.",
  import_endless_row: "La fila de la línea {line} no termina en {max} kB: mira si abre comillas que no se cierran.",
  import_surplus_cells:
    "Tiene {count} celdas, y la cabecera tiene {max}: pon entre comillas la celda que lleve comas o puntos y comas.",
  import_cut_off:
    "El archivo termina dentro de esta fila, así que puede estar cortado: guárdalo de nuevo, o termina la fila con un salto de línea.",
  import_garbled: "«{text}» tiene letras mal codificadas: corrígelas, y guarda el archivo como CSV en UTF-8.",
  import_failed_formula:
    "«{text}» es un error de la hoja de cálculo: escribe el valor de nuevo, en una celda con formato de texto.",
  import_columns_left_out: "Estas columnas son desconocidas, y se omiten: {titles}",
  import_read_as_windows:
    "El archivo no está en UTF-8, y se lee como Windows-1252: revisa los acentos, por ejemplo en la línea {line}.",
  import_no_line_end: "El archivo termina sin salto de línea: comprueba que la línea {line} está completa.",
  import_repeat:
    "Repite la línea {line}: une las dos filas, o quita una. Si no son lo mismo, da a cada una su nombre y su dirección.",
  import_queue_twice: "Varias colas se llaman «{name}»: cambia el nombre de una.",
  import_unknown_queue:
    "Ninguna cola se llama «{names}»: corrige el nombre, o deja que la importación cree las colas que faltan.",
  import_own_role: "Una importación no puede quitarte tu propio rol de administrador: pídeselo a otro administrador.",
  import_no_role: "«{typed}» no es un rol: escribe agente, supervisor o administrador.",
  import_lost_plus: "Los números que empiezan por un prefijo de país recuperan su +, como {number} en la línea {line}.",
  import_two_contacts: "«{first}» y «{second}» son de dos contactos: fusiónalos, o corrige la fila.",
  import_no_address: "Un contacto necesita un correo, un teléfono o un id.",
  import_other_id: "Su dirección es del contacto con el id «{own}», no «{other}»: corrige el id o la dirección.",
  import_values_left_out: "Algunas filas se importan sin uno de sus valores: mira sus avisos, como en la línea {line}.",
  import_shared_with_row: "Se omite «{value}», porque la línea {line} lo tiene con otro nombre.",
  import_shared_with_contact: "Se omite «{value}», porque es del contacto «{owner}».",
  import_only_shared_with_row:
    "La línea {line} tiene «{value}» con otro nombre: añade un correo o un id de esta persona.",
  import_unclear_person:
    "«{value}» es del contacto «{owner}», que puede ser otra persona: pon en la fila un nombre, y un correo o un id.",
  import_second_phone:
    "Se omite «{other}», porque a cada persona se la llama a un solo teléfono y «{first}» va primero.",
  import_decimals: "«{typed}» parece un número con decimales: escribe solo las cifras que se marcan.",
  import_overtaken: "Otro contacto ha recibido «{typed}» mientras tanto: importa el archivo de nuevo.",
  import_rounded:
    "«{typed}» ha perdido cifras en una hoja de cálculo: da formato de texto a la columna, y rellénala de nuevo.",
  import_two_numbers:
    "«{text}» puede ser {national} o {abroad}: escríbelo con su +, en una columna con formato de texto.",
  import_no_channel:
    "«{typed}» no es un canal: escribe chat, app, voz, sms, correo, whatsapp o messenger, o nada para todos.",
};

/** @type {Fields} */
export const nouns = { columns: "Columnas" };
