// Administration: provisioning by SCIM, and group mappings.

export const staff = {
  provisioning_connection: "Tu proveedor de identidad",
  provisioning_address: "URL para SCIM",
  provisioning_key_hint:
    "Introduce esta URL en el proveedor, con una clave de API que tenga el rol Aprovisionamiento para toda la cuenta. Protege esa clave como la contraseña de un administrador.",
  provisioning_keys: "Ir a las claves de API",
  provisioning_guide: "Guía del aprovisionamiento",
  groups_claim: "Claim con los grupos",
  groups_claim_hint:
    "El inicio de sesión único también puede nombrar los grupos de una persona, normalmente en el claim «groups». Déjalo vacío para ignorar los claims.",
  missing_claim_removes_groups: "Un inicio de sesión sin el claim quita los grupos de la persona",
  missing_claim_removes_groups_hint:
    "Márcalo si tu proveedor omite el claim cuando está vacío. Si no, quien sale de su último grupo conserva lo que este le dio.",

  group_mappings: "Asignaciones de grupos",
  group_mappings_hint:
    "Lo que reciben los miembros de un grupo en este espacio de trabajo. Lo que pongas a mano se conserva.",
  no_mappings: "Aún no hay asignaciones, así que los grupos no dan nada.",
  new_mapping: "Nueva asignación",
  edit_mapping: "Editar la asignación",
  delete_mapping_text: "¿Eliminar la asignación de «{name}»? Las personas pierden lo que les daba.",
  mapping_group: "Grupo",
  mapping_group_hint:
    "Su nombre en el proveedor. Un * al final vale por cualquier texto, como en «Equipo *». Vacío: todas las personas aprovisionadas.",
  mapping_everybody: "Todas las personas aprovisionadas",
  mapping_gives: "Qué reciben sus miembros",
  mapping_has_role: "Dar un rol",
  mapping_position: "En un equipo",
  "team_position.none": "No poner equipo",
  "team_position.member": "Miembro",
  "team_position.lead": "Responsable",
  mapping_named_team: "El equipo que nombra el *",
  mapping_team_hint: "Con «Equipo *», el grupo «Equipo Norte» nombra el equipo Norte. Si el equipo no existe, se crea.",
  mapping_member_of: "Miembro de {team}",
  mapping_lead_of: "Responsable de {team}",
  mapping_member_of_named: "Miembro del equipo que nombra el *",
  mapping_lead_of_named: "Responsable del equipo que nombra el *",
  mapping_deleted_team: "un equipo eliminado",
  mapping_queues: "Colas: {names}",
  mapping_skills: "Habilidades: {names}",
  mapping_add_skill: "Añadir una habilidad",

  mappings_due: {
    one: "Aplicando las asignaciones: queda {count} persona.",
    other: "Aplicando las asignaciones: quedan {count} personas.",
  },
  mappings_applied: "Las asignaciones se han aplicado a todas las personas.",
  deactivations_refused: "Desactivaciones rechazadas",
  deactivations_refused_text: "Cada una sigue aquí hasta que la solicitud del proveedor se acepte o la descartes.",
  deactivation_access: "Acceso",
  deactivation_time: "Rechazada",
  deactivation_has_access: "Aún tiene acceso",
  deactivation_failed: "No se pudo aplicar una parte de la solicitud.",
  "deactivation_reason.LAST_ADMINISTRATOR":
    "Es el último administrador. Nombra a otro y después desactiva a esta persona.",
  "deactivation_reason.CONFLICT":
    "La solicitud también asigna una dirección o un nombre de usuario que tiene otra persona.",
  "deactivation_reason.INVALID":
    "Una parte de la solicitud no es válida. Revisa las asignaciones de atributos en el proveedor.",
  mappings_refused: {
    one: "{count} persona no lo ha recibido todo",
    other: "{count} personas no lo han recibido todo",
  },

  provisioned_groups: "Grupos de SCIM",
  find_provisioned_group: "Buscar grupos",
  no_provisioned_groups: "El proveedor aún no ha enviado ningún grupo.",
  no_matching_group: "Ningún grupo tiene este texto en su nombre.",
  provisioned_groups_shown: "Se muestran {shown} de {total} grupos.",
  map_group: "Añadir una asignación",
};
