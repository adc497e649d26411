//! The words that mail clients put around quoted text, in lower case.

#[rustfmt::skip]
pub const FORWARDS: &[&str] = &[
    "forwarded message", "forwarded by", "mensaje reenviado", "missatge reenviat", "message transféré",
    "message réexpédié", "weitergeleitete nachricht", "weitergeleiteten nachricht", "mensagem encaminhada",
    "mensagem reencaminhada", "messaggio inoltrato", "doorgestuurd bericht", "przekazana wiadomość",
    "wiadomość przekazana", "vidarebefordrat", "videresendt", "пересылаемое сообщение",
    "пересланное сообщение", "转发的邮件", "転送されたメッセージ",
];

/// The subject prefixes of a forward, without the colon.
#[rustfmt::skip]
pub const FORWARD_PREFIXES: &[&str] =
    &["fw", "fwd", "rv", "reenviar", "tr", "wg", "enc", "i", "doorst", "pd", "vb", "vl", "转发", "転送"];

/// The subject prefixes of a reply.
#[rustfmt::skip]
pub const REPLY_PREFIXES: &[&str] = &[
    "re", "aw", "antw", "antwort", "res", "r", "sv", "vs", "odp", "ynt", "vá", "απ", "отв", "ответ", "回复", "回覆",
    "答复", "返信", "회신", "رد", "השב",
];

/// Between dashes, above quoted text.
#[rustfmt::skip]
pub const ORIGINALS: &[&str] = &[
    "original message", "reply message", "reply above", "above this line", "mensaje original",
    "encima de esta línea", "missatge original", "message d'origine", "message original",
    "ursprüngliche nachricht", "original-nachricht", "originalnachricht", "mensagem original",
    "messaggio originale", "oorspronkelijk bericht", "oryginalna wiadomość", "wiadomość oryginalna",
    "ursprungligt meddelande", "oprindelig meddelelse", "исходное сообщение", "原始邮件", "元のメッセージ",
];

/// The verbs of "On Monday, Ana wrote:".
#[rustfmt::skip]
pub const WROTE: &[&str] = &[
    "wrote", "writes", "escribió", "va escriure", "a écrit", "schrieb", "escreveu", "ha scritto", "schreef",
    "geschreven", "napisał", "pisze", "napsal", "skrev", "kirjoitti", "yazdı", "a scris", "írta", "έγραψε",
    "написал", "пишет", "пише", "写道", "寫道", "書きました", "작성", "כתב", "كتب",
];

/// The first words of such an attribution.
#[rustfmt::skip]
pub const ON: &[&str] =
    &["on ", "el ", "le ", "am ", "em ", "il ", "op ", "den ", "w dniu ", "dne ", "på ", "在"];

/// The labels of quoted text's header.
#[rustfmt::skip]
pub const FROM: &[&str] =
    &["from", "de", "von", "da", "van", "od", "från", "fra", "lähettäjä", "kimden", "от", "发件人", "差出人", "보낸 사람", "מאת", "من"];
#[rustfmt::skip]
pub const OTHER_LABELS: &[&str] = &[
    "sent", "date", "to", "cc", "subject", "reply-to", "enviado", "enviado el", "fecha", "para", "asunto",
    "enviat", "per a", "assumpte", "envoyé", "à", "a", "objet", "gesendet", "datum", "an", "betreff",
    "enviada em", "enviada", "data", "assunto", "inviato", "oggetto", "verzonden", "aan", "onderwerp",
    "wysłano", "do", "temat", "skickat", "till", "ämne", "sendt", "til", "emne", "lähetetty", "aihe", "kime",
    "konu", "отправлено", "дата", "кому", "тема", "发送时间", "收件人", "主题", "送信日時", "宛先", "件名",
    "보낸 날짜", "받는 사람", "제목", "נשלח", "אל", "נושא", "تاريخ الإرسال", "إلى", "الموضوع",
];

/// The opening words of signatures such as "Sent from my phone".
#[rustfmt::skip]
pub const SENT_FROM: &[&str] = &[
    "sent from", "sent via", "sent with", "sent using", "get outlook", "enviado desde", "enviado de",
    "enviado do", "obtener outlook", "enviat des de", "envoyé de", "télécharger outlook", "von meinem",
    "gesendet von", "gesendet mit", "diese nachricht wurde von meinem", "inviato da", "verzonden vanaf",
    "verstuurd vanaf", "wysłane z", "skickat från", "sendt fra", "отправлено с", "发自我的",
];
/// The devices that follow such a phrase.
#[rustfmt::skip]
pub const DEVICES: &[&str] = &[
    "phone", "ipad", "ipod", "android", "galaxy", "samsung", "huawei", "xiaomi", "blackberry", "tablet", "mobil",
    "móvil", "celular", "telefon", "teléfono", "outlook", "yahoo", "proton", "windows", "gmail",
];
