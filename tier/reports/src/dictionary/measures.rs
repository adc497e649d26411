//! The table of measures. It makes the API, the files, the builder's choices and the data dictionary.

use super::measure::{Definition, Formula::*};
use super::{GoodDirection, Series::*, Unit, Words};

/// Each entry: the name, unit, good direction and formula; then the title and the formula in words, in both languages.
macro_rules! measures {
    ($($name:ident = $word:literal, $unit:ident, $good:ident, $formula:expr, $title:literal, $spanish_title:literal,
        $in_words:literal, $in_spanish:literal;)*) => {
        words! {
            /// A figure.
            #[derive(Hash, ts_rs::TS, strum::VariantArray)]
            #[ts(rename = "ReportMeasure")]
            pub enum Measure { $($name = $word),* }
        }

        impl Measure {
            pub(super) fn definition(self) -> Definition {
                match self {
                    $(Self::$name => Definition {
                        unit: Unit::$unit,
                        good: GoodDirection::$good,
                        formula: $formula,
                        title: Words($title, $spanish_title),
                        in_words: Words($in_words, $in_spanish),
                    }),*
                }
            }
        }
    };
}

measures! {
    Arrived = "arrived", Count, Neither, Count(Leg), "Arrived", "Llegadas",
        "Legs, dated by their queueing. A transfer or an overflow begins another leg.",
        "Tramos, con la fecha de su entrada en cola. Una transferencia o un desborde inicia otro tramo.";
    Conversations = "conversations", Count, Neither, Count(FirstLeg), "Conversations", "Conversaciones",
        "Conversations that reached a queue or an agent. Each counts once, with its first leg.",
        "Conversaciones que llegaron a una cola o a un agente. Cada una cuenta una vez, con su primer tramo.";
    Answered = "answered", Count, Up, Count(Answered), "Answered", "Atendidas",
        "Legs that an agent accepted.",
        "Tramos que aceptó un agente.";
    Abandoned = "abandoned", Count, Down, Count(Abandoned), "Abandoned", "Abandonadas",
        "Legs whose customer left before an agent accepted, short abandons included.",
        "Tramos cuyo cliente se fue antes de que un agente aceptara, incluidos los abandonos breves.";
    ShortAbandons = "short_abandons", Count, Neither, Sum(IsShortAbandon), "Short abandons", "Abandonos breves",
        "Abandoned legs that waited less than their queue's short abandon time.",
        "Tramos abandonados que esperaron menos que el tiempo de abandono breve de su cola.";
    Overflowed = "overflowed", Count, Down, Sum(IsOverflow), "Overflowed", "Desbordadas",
        "Legs that a rule or a flow moved out of their queue.",
        "Tramos que una regla o un flujo sacó de su cola.";
    Transferred = "transferred", Count, Neither, Count(Transferred), "Transferred", "Transferidas",
        "Legs that ended in a transfer.",
        "Tramos que terminaron en una transferencia.";
    Open = "open", Count, Neither, Count(Open), "Still open", "Aún abiertas",
        "Legs that have not ended: waiting, with an agent or in wrap-up.",
        "Tramos que no han terminado: en espera, con un agente o en cierre.";
    Uncertain = "uncertain", Count, Neither, Count(HasGap), "With a gap", "Con laguna",
        "Legs that were open while events were lost. Their times may be wrong.",
        "Tramos que estaban abiertos mientras se perdieron eventos. Sus tiempos pueden ser erróneos.";
    InTime = "in_time", Count, Up, Sum(IsInTime), "Answered in time", "Atendidas a tiempo",
        "Legs accepted after a wait of at most the target that their queue had then.",
        "Tramos aceptados tras una espera no mayor que el objetivo que tenía su cola entonces.";
    ServiceLevel = "service_level", Share, Up, Mean(Service), "Service level", "Nivel de servicio",
        "Answered in time ÷ (answered + abandoned − short abandons), of the legs whose queue had a target.",
        "Atendidas a tiempo ÷ (atendidas + abandonadas − abandonos breves), de los tramos cuya cola tenía objetivo.";
    Abandonment = "abandonment", Share, Down, Share(Abandoned, Leg), "Abandonment", "Tasa de abandono",
        "Abandoned ÷ arrived.",
        "Abandonadas ÷ llegadas.";

    WaitMeanMs = "wait_mean_ms", Ms, Down, Mean(Wait), "Mean wait", "Espera media",
        "Mean time from queueing until an agent accepted or the leg ended, over all arrivals that wait no more. An outbound conversation's first leg has no wait.",
        "Tiempo medio desde la entrada en cola hasta que un agente aceptó o el tramo terminó, de todas las llegadas que ya no esperan. El primer tramo de una conversación saliente no tiene espera.";
    WaitP50Ms = "wait_p50_ms", Ms, Down, Percentile(Wait, 50), "Median wait", "Espera, mediana",
        "The time that 50 % of waits do not exceed, rounded down by less than 2.5 %.",
        "El tiempo que no supera el 50 % de las esperas, redondeado a la baja en menos del 2,5 %.";
    WaitP90Ms = "wait_p90_ms", Ms, Down, Percentile(Wait, 90), "Wait, 90th percentile", "Espera, percentil 90",
        "The time that 90 % of waits do not exceed, rounded down by less than 2.5 %.",
        "El tiempo que no supera el 90 % de las esperas, redondeado a la baja en menos del 2,5 %.";
    WaitP95Ms = "wait_p95_ms", Ms, Down, Percentile(Wait, 95), "Wait, 95th percentile", "Espera, percentil 95",
        "The time that 95 % of waits do not exceed, rounded down by less than 2.5 %.",
        "El tiempo que no supera el 95 % de las esperas, redondeado a la baja en menos del 2,5 %.";
    WaitMaxMs = "wait_max_ms", Ms, Down, Max(Wait), "Longest wait", "Espera más larga",
        "The longest wait that is over.",
        "La espera más larga que ya terminó.";
    AnswerMeanMs = "answer_mean_ms", Ms, Down, Mean(AnswerWait), "Speed of answer", "Velocidad de atención",
        "Mean wait of the answered legs, without outbound conversations' first legs.",
        "Espera media de los tramos atendidos, sin el primer tramo de las conversaciones salientes.";
    AbandonMeanMs = "abandon_mean_ms", Ms, Neither, Mean(AbandonWait), "Time to abandon", "Tiempo hasta el abandono",
        "Mean wait of the abandoned legs.",
        "Espera media de los tramos abandonados.";

    Handled = "handled", Count, Neither, Count(Handling), "Handled", "Gestionadas",
        "Legs that an agent accepted and that have ended.",
        "Tramos que aceptó un agente y que han terminado.";
    HandlingMs = "handling_ms", Ms, Neither, Sum(Handling), "Total handling", "Gestión total",
        "Sum of the time from accepting to the end of each leg, wrap-up included.",
        "Suma del tiempo desde la aceptación hasta el fin de cada tramo, incluido el cierre.";
    HandlingMeanMs = "handling_mean_ms", Ms, Down, Mean(Handling), "Mean handling", "Gestión media",
        "Mean time from accepting to the end of a leg, wrap-up included.",
        "Tiempo medio desde la aceptación hasta el fin de un tramo, incluido el cierre.";
    HandlingP50Ms = "handling_p50_ms", Ms, Down, Percentile(Handling, 50), "Median handling", "Gestión, mediana",
        "The time that 50 % of handling times do not exceed, rounded down by less than 2.5 %.",
        "El tiempo que no supera el 50 % de los tiempos de gestión, redondeado a la baja en menos del 2,5 %.";
    HandlingP90Ms = "handling_p90_ms", Ms, Down, Percentile(Handling, 90), "Handling, 90th percentile", "Gestión, percentil 90",
        "The time that 90 % of handling times do not exceed, rounded down by less than 2.5 %.",
        "El tiempo que no supera el 90 % de los tiempos de gestión, redondeado a la baja en menos del 2,5 %.";
    SharedHandlingMeanMs = "shared_handling_mean_ms", Ms, Down, Mean(SharedHandling), "Mean shared handling", "Gestión compartida media",
        "Mean handling, with each second divided by the conversations that the agent had then.",
        "Gestión media, con cada segundo dividido entre las conversaciones que tenía el agente entonces.";
    WrapUpMeanMs = "wrap_up_mean_ms", Ms, Down, Mean(WrapUp), "Mean wrap-up", "Cierre medio",
        "Mean time from the end of the contact to the end of a handled leg.",
        "Tiempo medio desde el fin del contacto hasta el fin de un tramo gestionado.";
    Calls = "calls", Count, Neither, Count(Talk), "Connected calls", "Llamadas conectadas",
        "Legs that have ended and in which an agent talked to the customer. Calls of other services do not count.",
        "Tramos terminados en los que un agente habló con el cliente. No cuentan las llamadas de otros servicios.";
    TalkMs = "talk_ms", Ms, Neither, Sum(Talk), "Total talk", "Habla total",
        "Sum of the time for which agent and customer heard each other, without ringing, hold and wrap-up.",
        "Suma del tiempo en que agente y cliente se oyeron, sin timbre, retención ni cierre.";
    TalkMeanMs = "talk_mean_ms", Ms, Neither, Mean(Talk), "Mean talk", "Habla media",
        "Total talk ÷ connected calls.",
        "Habla total ÷ llamadas conectadas.";
    HoldMeanMs = "hold_mean_ms", Ms, Down, Mean(Hold), "Mean hold", "Retención media",
        "Time for which agents had customers on hold ÷ connected calls.",
        "Tiempo en que los agentes retuvieron a los clientes ÷ llamadas conectadas.";

    FirstReplyMeanMs = "first_reply_mean_ms", Ms, Down, Mean(FirstReply), "Mean first reply", "Primera respuesta media",
        "Mean time from queueing to an agent's first message in the leg. Bots and outbound conversations' first legs do not count.",
        "Tiempo medio desde la entrada en cola hasta el primer mensaje de un agente en el tramo. No cuentan los bots ni el primer tramo de las conversaciones salientes.";
    FirstReplyP50Ms = "first_reply_p50_ms", Ms, Down, Percentile(FirstReply, 50), "Median first reply", "Primera respuesta, mediana",
        "The time that 50 % of first replies do not exceed, rounded down by less than 2.5 %.",
        "El tiempo que no supera el 50 % de las primeras respuestas, redondeado a la baja en menos del 2,5 %.";
    FirstReplyP90Ms = "first_reply_p90_ms", Ms, Down, Percentile(FirstReply, 90), "First reply, 90th percentile", "Primera respuesta, percentil 90",
        "The time that 90 % of first replies do not exceed, rounded down by less than 2.5 %.",
        "El tiempo que no supera el 90 % de las primeras respuestas, redondeado a la baja en menos del 2,5 %.";
    FirstReplyAcceptedMeanMs = "first_reply_accepted_mean_ms", Ms, Down, Mean(ReplyAfterAccepting), "First reply after accepting", "Primera respuesta tras aceptar",
        "Mean time from accepting to the agent's first message, of the same legs as the first reply.",
        "Tiempo medio desde la aceptación hasta el primer mensaje del agente, de los mismos tramos que la primera respuesta.";
    NoReply = "no_reply", Count, Down, Sum(IsUnreplied), "Without a reply", "Sin respuesta",
        "Legs that ended without an agent's message, accepted or not. Calls, other services' conversations and outbound conversations' first legs do not count.",
        "Tramos que terminaron sin mensaje de un agente, aceptados o no. No cuentan las llamadas, las conversaciones de otros servicios ni el primer tramo de las salientes.";
    ResolutionMeanMs = "resolution_mean_ms", Ms, Down, Mean(Resolution), "Mean resolution", "Resolución media",
        "Mean time from a conversation's start to its end, of those that ended with an agent. Each counts once, with its last leg.",
        "Tiempo medio desde el inicio de una conversación hasta su fin, de las que terminaron con un agente. Cada una cuenta una vez, con su último tramo.";
    ResolutionP50Ms = "resolution_p50_ms", Ms, Down, Percentile(Resolution, 50), "Median resolution", "Resolución, mediana",
        "The time that 50 % of resolution times do not exceed, rounded down by less than 2.5 %.",
        "El tiempo que no supera el 50 % de los tiempos de resolución, redondeado a la baja en menos del 2,5 %.";
    ResolutionP90Ms = "resolution_p90_ms", Ms, Down, Percentile(Resolution, 90), "Resolution, 90th percentile", "Resolución, percentil 90",
        "The time that 90 % of resolution times do not exceed, rounded down by less than 2.5 %.",
        "El tiempo que no supera el 90 % de los tiempos de resolución, redondeado a la baja en menos del 2,5 %.";

    Offers = "offers", Count, Neither, Count(Offer), "Offers", "Ofertas",
        "Offers to agents, dated by their beginning, whatever their end.",
        "Ofertas a agentes, con la fecha de su inicio, sea cual sea su fin.";
    Accepted = "accepted", Count, Up, Count(Accepted), "Accepted", "Aceptadas",
        "Offers that the agent accepted.",
        "Ofertas que el agente aceptó.";
    Declined = "declined", Count, Down, Count(Declined), "Declined", "Rechazadas",
        "Offers that the agent declined.",
        "Ofertas que el agente rechazó.";
    Missed = "missed", Count, Down, Count(Missed), "Missed", "Perdidas",
        "Offers whose time ran out.",
        "Ofertas cuyo tiempo se agotó.";
    Acceptance = "acceptance", Share, Up, Share(Accepted, DecidedOffer), "Acceptance", "Tasa de aceptación",
        "Accepted ÷ (accepted + declined + missed).",
        "Aceptadas ÷ (aceptadas + rechazadas + perdidas).";

    PresenceMs = "presence_ms", Ms, Neither, Sum(Online), "Time signed in", "Tiempo conectado",
        "Time with a session, up to now. Group it by presence for the time in each.",
        "Tiempo con sesión, hasta ahora. Agrúpalo por presencia para ver el tiempo en cada una.";
    BusyMs = "busy_ms", Ms, Neither, Sum(Busy), "Busy time", "Tiempo ocupado",
        "Time signed in with at least one conversation, wrap-up included.",
        "Tiempo conectado con al menos una conversación, incluido el cierre.";
    IdleMs = "idle_ms", Ms, Neither, Sum(Idle), "Idle time", "Tiempo libre",
        "Time signed in and available without a conversation.",
        "Tiempo conectado y disponible sin ninguna conversación.";
    Occupancy = "occupancy", Share, Neither, Ratio(Busy, BusyOrIdle), "Occupancy", "Ocupación",
        "Busy time ÷ (busy time + idle time).",
        "Tiempo ocupado ÷ (tiempo ocupado + tiempo libre).";
    Concurrency = "concurrency", Number, Neither, Ratio(Held, Busy), "Conversations at once", "Conversaciones a la vez",
        "Mean number of conversations during busy time.",
        "Número medio de conversaciones durante el tiempo ocupado.";
    Load = "load", Share, Neither, Ratio(Points, Capacity), "Capacity used", "Capacidad usada",
        "Points ÷ capacity, over busy and idle time. A conversation keeps the points that it had when it was accepted.",
        "Puntos ÷ capacidad, durante el tiempo ocupado y libre. Una conversación conserva los puntos que tenía al aceptarse.";

    Messages = "messages", Count, Neither, Count(Message), "Messages", "Mensajes",
        "Messages of customers, agents and bots, dated by their storing. Notes and notices do not count.",
        "Mensajes de clientes, agentes y bots, con la fecha en que se guardaron. No cuentan las notas ni los avisos.";
    CustomerMessages = "customer_messages", Count, Neither, Count(CustomerMessage), "From customers", "De clientes",
        "Messages that customers wrote.",
        "Mensajes que escribieron los clientes.";
    AgentMessages = "agent_messages", Count, Neither, Count(AgentMessage), "From agents", "De agentes",
        "Messages that agents wrote.",
        "Mensajes que escribieron los agentes.";
    BotMessages = "bot_messages", Count, Neither, Count(BotMessage), "From bots", "De bots",
        "Messages of flows and bots, those of an outside bot included.",
        "Mensajes de flujos y bots, incluidos los de un bot externo.";
    EarlierMessages = "earlier_messages", Count, Neither, Count(EarlierMessage), "Before the queue", "Antes de la cola",
        "Messages in a flow, and those that an app brought along from an outside bot.",
        "Mensajes en un flujo y los que una app trajo de un bot externo.";
    FileMessages = "file_messages", Count, Neither, Count(FileMessage), "With files", "Con archivos",
        "Messages with at least one file.",
        "Mensajes con al menos un archivo.";
    ReplyMeanMs = "reply_mean_ms", Ms, Down, Mean(Reply), "Mean reply time", "Tiempo medio de respuesta",
        "Mean time from a customer's oldest unanswered message to an agent's next one. Messages before the queue do not count.",
        "Tiempo medio desde el mensaje sin responder más antiguo de un cliente hasta el siguiente de un agente. No cuentan los mensajes anteriores a la cola.";
    ReplyP50Ms = "reply_p50_ms", Ms, Down, Percentile(Reply, 50), "Median reply time", "Tiempo de respuesta, mediana",
        "The time that 50 % of reply times do not exceed, rounded down by less than 2.5 %.",
        "El tiempo que no supera el 50 % de los tiempos de respuesta, redondeado a la baja en menos del 2,5 %.";
    ReplyP90Ms = "reply_p90_ms", Ms, Down, Percentile(Reply, 90), "Reply time, 90th percentile", "Tiempo de respuesta, percentil 90",
        "The time that 90 % of reply times do not exceed, rounded down by less than 2.5 %.",
        "El tiempo que no supera el 90 % de los tiempos de respuesta, redondeado a la baja en menos del 2,5 %.";
    Deliveries = "deliveries", Count, Neither, Count(ProviderMessage), "Deliveries", "Envíos",
        "Outgoing messages that a provider carries: e-mail, SMS, WhatsApp and Messenger.",
        "Mensajes salientes que lleva un proveedor: correo, SMS, WhatsApp y Messenger.";
    FailedDeliveries = "failed_deliveries", Count, Down, Count(FailedMessage), "Failed deliveries", "Envíos fallidos",
        "Deliveries that have failed and have not been sent again with success.",
        "Envíos que han fallado y no se han repetido con éxito.";
    FailureRate = "failure_rate", Share, Down, Share(FailedMessage, ProviderMessage), "Failure rate", "Tasa de fallos",
        "Failed deliveries ÷ deliveries.",
        "Envíos fallidos ÷ envíos.";

    Ratings = "ratings", Count, Neither, Count(Score), "Ratings", "Valoraciones",
        "Ratings, dated by their arrival. Each counts for the conversation's last agent and queue.",
        "Valoraciones, con la fecha de su llegada. Cada una cuenta para el último agente y la última cola de la conversación.";
    RatingMean = "rating_mean", Number, Up, Mean(Score), "Mean rating", "Valoración media",
        "Mean score, from 1 to 5.",
        "Puntuación media, de 1 a 5.";
    PositiveRatings = "positive_ratings", Count, Up, Count(Positive), "Positive ratings", "Valoraciones positivas",
        "Ratings of 4 or 5.",
        "Valoraciones de 4 o 5.";
    NegativeRatings = "negative_ratings", Count, Down, Count(Negative), "Negative ratings", "Valoraciones negativas",
        "Ratings of 1 or 2.",
        "Valoraciones de 1 o 2.";
    Satisfaction = "satisfaction", Share, Up, Share(Positive, Score), "Satisfaction", "Satisfacción",
        "Ratings of 4 or 5 ÷ ratings.",
        "Valoraciones de 4 o 5 ÷ valoraciones.";
    RatingRequests = "rating_requests", Count, Neither, Count(Request), "Ratings asked for", "Valoraciones pedidas",
        "Customers who were asked for a rating, dated by the question.",
        "Clientes a los que se pidió una valoración, con la fecha de la pregunta.";
    ResponseRate = "response_rate", Share, Up, Share(AnsweredRequest, Request), "Response rate", "Tasa de respuesta",
        "Questions that got a rating ÷ ratings asked for.",
        "Preguntas que recibieron valoración ÷ valoraciones pedidas.";

    Runs = "runs", Count, Neither, Count(Run), "Runs", "Ejecuciones",
        "Conversations that began in a flow, dated by their start, those still in it included.",
        "Conversaciones que empezaron en un flujo, con la fecha de su inicio, incluidas las que siguen en él.";
    RunsAssigned = "runs_assigned", Count, Neither, Count(RunAssigned), "Given to agents", "Pasadas a agentes",
        "Runs that a step gave to agents.",
        "Ejecuciones que un paso entregó a los agentes.";
    RunsClosed = "runs_closed", Count, Neither, Count(RunClosed), "Closed by the flow", "Cerradas por el flujo",
        "Runs that a step closed.",
        "Ejecuciones que cerró un paso.";
    RunsFallback = "runs_fallback", Count, Down, Count(RunFallback), "To the fallback queue", "A la cola de reserva",
        "Runs that ended in the fallback queue, after an error or an interruption.",
        "Ejecuciones que acabaron en la cola de reserva, tras un error o una interrupción.";
    RunsLeft = "runs_left", Count, Down, Count(RunLeft), "Left in the flow", "Abandonadas en el flujo",
        "Runs whose customer left before any queue.",
        "Ejecuciones cuyo cliente se fue antes de llegar a una cola.";
    FlowMeanMs = "flow_mean_ms", Ms, Down, Mean(InFlow), "Mean time in the flow", "Tiempo medio en el flujo",
        "Mean time from a run's start to its first queue or its end.",
        "Tiempo medio desde el inicio de una ejecución hasta su primera cola o su fin.";
    BotTalks = "bot_talks", Count, Neither, Count(WithBot), "Talks with bots", "Charlas con bots",
        "Talks with a bot that have ended, dated by their beginning.",
        "Charlas con un bot que han terminado, con la fecha de su inicio.";
    BotSolved = "bot_solved", Count, Up, Count(BotSolved), "Solved by the bot", "Resueltas por el bot",
        "Talks that the bot ended as solved.",
        "Charlas que el bot dio por resueltas.";
    BotHandedOver = "bot_handed_over", Count, Neither, Count(BotHandedOver), "Handed over", "Traspasadas",
        "Talks that the bot, the customer or a supervisor handed to a person.",
        "Charlas que el bot, el cliente o un supervisor pasó a una persona.";
    BotLeft = "bot_left", Count, Down, Count(BotLeft), "Left with the bot", "Abandonadas con el bot",
        "Talks whose customer left or fell silent.",
        "Charlas cuyo cliente se fue o dejó de escribir.";
    BotFailed = "bot_failed", Count, Down, Count(BotFailed), "Bot failed", "Fallos del bot",
        "Talks that ended because the bot failed or was late.",
        "Charlas que terminaron porque el bot falló o tardó demasiado.";
    BotSolvedRate = "bot_solved_rate", Share, Up, Share(BotSolved, WithBot), "Solved rate", "Tasa de resolución",
        "Solved by the bot ÷ talks with bots. A customer who left is not solved.",
        "Resueltas por el bot ÷ charlas con bots. Un cliente que se fue no cuenta como resuelto.";
    BotMeanMs = "bot_mean_ms", Ms, Neither, Mean(WithBot), "Mean time with the bot", "Tiempo medio con el bot",
        "Mean length of a talk with a bot.",
        "Duración media de una charla con un bot.";
}
