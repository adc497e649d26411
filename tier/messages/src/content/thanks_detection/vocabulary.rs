//! Lists of words in the widget's languages, in lower case and without accents.

pub(super) const THANKS_AND_GOODBYES: &str = "thanks thank thankyou thx ty cheers appreciated bye goodbye byebye \
    gracias adios chao chau luego saludos merci revoir danke dank dankeschon tschuss wiedersehen \
    grazie arrivederci obrigado obrigada tchau adeus 👍 🙏 👋";

/// These may accompany thanks.
pub(super) const AROUND_THANKS: &str = "you u a lot so very much many again for the your all help and too have nice \
    good great day ok okay perfect hi hello dear everything quick reply \
    vale muchas muchisimas mil por la tu su ayuda todo y hasta perfecto genial buen dia igualmente hola \
    beaucoup au et bonne journee bonjour parfait pour votre aide \
    vielen schon sehr auf und hallo super perfekt fur die ihre hilfe frau herr \
    mille tante e ciao perfetto muito bom ola perfeito pela ajuda 😊 🙂 ❤";

/// Judgements of the service. None of them describes a problem that is still open.
pub(super) const OPINIONS: &str = "good great excellent perfect amazing awesome brilliant fantastic wonderful lovely \
    nice fine ok okay super top best quick quickly fast kind friendly helpful polite patient professional efficient \
    clear easy happy satisfied solved resolved sorted well average poor bad terrible awful slow \
    bien bueno buena buen genial excelente perfecto estupendo amable amables rapido rapida atento atenta profesional \
    eficaz resuelto regular mal malo mala fatal lento lenta \
    bon parfait rapide aimable gentil gentille efficace moyen mauvais lent \
    gut guter prima toll perfekt schnell schnelle freundlich nett kompetent hilfreich schlecht langsam \
    bene ottimo ottima perfetto gentile veloce bravo brava pessimo \
    bom boa otimo otima perfeito simpatico simpatica atencioso atenciosa ruim";

/// These may accompany an opinion. There is no negation among them, and no word that asks for anything.
pub(super) const AROUND_OPINIONS: &str = "was were is she he it really bit but as always service support customer \
    agent job done response answer experience muy un poco pero el fue ha sido servicio atencion trato respuesta \
    tres tout peu mais reponse accueil war alles etwas aber antwort molto tutto servizio tudo foi atendimento servico";

/// A line such as "Kind regards" has one of these.
pub(super) const CLOSINGS: &str = "regards best wishes sincerely br saludo saludos atentamente abrazo cordialement \
    salutations gruss grusse grussen mfg lg vg saluti cumprimentos atenciosamente abraco";
pub(super) const AROUND_CLOSINGS: &str = "kind kindest warm with all the yours un cordial cordiales bien \
    meilleures mit freundlichen freundliche viele liebe beste cordiali distinti com os melhores um";

/// A line such as "Sent from my iPhone" starts with one of these, and continues with [`DEVICES`].
pub(super) const SENT: &str = "sent get enviado obtener envoye von gesendet inviato";
pub(super) const DEVICES: &str = "from my for desde mi para de mon depuis meinem gesendet von da dal mio do meu \
    iphone ipad phone mobile movil android ios samsung galaxy smartphone outlook yahoo mail windows";

/// The lower-case words in a job title, a company's name, an address or a label of a number.
pub(super) const IN_TITLES: &str = "of and for de del la y et und di da do e tel fax phone mobile";
/// A line with one of these is no part of a signature, even if it is capitalised like one.
pub(super) const REQUESTS: &str = "ps pd p i me my please not no still but also call send cancel refund urgent \
    broken wrong missing order invoice favor pero urgente pedido factura pas mais svp bitte nicht aber non nao";

pub(super) fn has(list: &str, word: &str) -> bool {
    list.split_whitespace().any(|listed| listed == word)
}
