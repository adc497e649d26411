// The simulated customer and services of `centralita try`.

/** @type {Translation<typeof import("../en/example.js").staff>} */
export const staff = {
  "sheet.help_desk": "Un sistema de tickets simulado, en lugar de Zendesk. Nada sale de este ordenador.",
  "sheet.team": "Un canal de equipo simulado, en lugar de Slack. Nada sale de este ordenador.",
  "sheet.forgotten": "Ya no está aquí",
  "sheet.forgotten_text":
    "Los servicios simulados solo guardan sus últimos tickets y mensajes, hasta que Centralita se detiene.",
  "sheet.assignee": "Agente asignado",
  "sheet.group": "Grupo",
  "sheet.brand": "Marca",
  "sheet.form": "Formulario",
  "sheet.phone": "Teléfono",
  "sheet.requester": "Solicitante",
  "sheet.status": "Estado",
  "sheet.priority": "Prioridad",
  "sheet.tags": "Etiquetas",
  "sheet.email": "Correo",
  "sheet.bicycle": "Bicicleta",
  "sheet.plan": "Plan",
  "sheet.customer_since": "Cliente desde",
  "handset.about": "Un teléfono simulado, el +1 202 555 0142. Ponte auriculares: ambos lados usan tu micrófono.",
  "handset.call": "Llamar a la tienda",
  "handset.hang_up": "Colgar",
  "handset.no_line": "La línea de la tienda no está abierta.",
  "handset.idle": "Sin llamada",
  "handset.calling": "Llamando a la tienda…",
  "handset.ringing": "Llama la tienda…",
  "handset.listening": "En línea con la tienda",
  "handset.menu": "En el menú, pulsa 1 para hablar con un agente, 2 para WhatsApp o 3 para dejar un mensaje.",
  "handset.blocked":
    "Este navegador no llega al puerto de audio. Usa Chrome, o inicia el ejemplo con --media-address y la dirección IP de tu ordenador.",
  "handset.held": "En espera",
  "handset.talking": "Hablando con un agente",
  "handset.endings":
    "El puesto puede llamar a cualquier número desde una conversación. Si acaba en 486, comunica; en 408, no contesta; y en 404, no existe.",
};
