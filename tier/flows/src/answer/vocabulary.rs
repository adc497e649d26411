//! The words that several readers know.

/// Words in lower case and without accents, divided by spaces. An apostrophe divides a word: "don't" is "don" and "t".
#[derive(Debug, Clone, Copy)]
pub(super) struct Words(pub(super) &'static str);

impl Words {
    pub(super) fn has(self, word: &str) -> bool {
        self.0.split(' ').any(|known| known == word)
    }

    /// Whether a word is a form of one of these.
    pub(super) fn has_form(self, word: &str) -> bool {
        self.0.split(' ').any(|known| known == word || super::text::shares_root(known, word))
    }

    /// Whether one of these is a part of a word, such as a compound.
    pub(super) fn has_part_of(self, word: &str) -> bool {
        self.0.split(' ').any(|part| word.contains(part))
    }

    pub(super) fn has_any(self, words: &[String]) -> bool {
        words.iter().any(|word| self.has(word))
    }
}

pub(super) const COURTESY: Words = Words(
    "please pls plz thanks thank thx ty cheers you hi hello hey well ok okay sure yes yeah yep sorry oh ah hmm \
    por favor porfa porfavor gracias muchas hola buenas vale claro pues bueno si perdon \
    bitte danke dank vielen hallo moin ja gern gerne klar also \
    merci beaucoup svp stp vous plait bonjour bonsoir salut oui alors voila euh \
    per favore piacere grazie ciao salve buongiorno buonasera certo allora \
    obrigado obrigada obg pf pfv ola oi sim entao \
    unfortunately leider bjr malheureusement purtroppo infelizmente \
    hiya gruezi servus sff pfvr xfa saludos saluti cordialement \
    thanx thnx tks tnx thks kindly um erm hm lol asap grax grx porfis eh ah danke dankeschon gruß gruss ahm naja \
    mrc bah ben coucou grz perfavore cortesemente vlw valeu brigado brigada obgd blz opa",
);

/// Articles, pronouns and verbs that introduce an answer.
pub(super) const FILLERS: Words = Words(
    "it its s is was are am be the a an my our i im we us me m re d ll ve want need like would will take choose pick \
    prefer go have got that thats this here there about regarding for of on at to in with just use \
    es son era fue seria somos seremos soy el la los las lo un una mi mis yo quiero quisiera queria necesito prefiero \
    gustaria elijo tengo sobre para de del al en con este esta aqui que solo \
    ist sind war ware waren bin lautet der die das den dem ein eine einen mein meine meinen meiner ich wir mir mich \
    mochte hatte brauche nehme habe hab geht um wegen fur zum zur mit hier nur \
    c est etait sont sommes serons sera suis ce ca le les l une mon ma mes je j nous moi il veux voudrais souhaite \
    prefere prends choisis ai pour du des au avec voici concerne \
    e sono siamo saremo gli mio mia io vorrei voglio preferisco scelgo ho di della dell ecco questo questa \
    sao foi sou o os as uma meu minha eu quero gostaria preciso prefiro tenho pra do da no na em com segue \
    were them fueron serian nehm eccolo eccola pro foram pode ser \
    can sie agit direi dovrebbe essere simply simplemente einfach simplement semplicemente simplesmente \
    u id gimme wanna q seriamos ahi dame deme ponme hatten waren mochten nehmen wollen brauchen gibt \
    voudrions aimerais prendre serions besoin prendo prendiamo vorremmo serve servono ta tou queremos vou",
);

/// Auxiliary verbs, pronouns and articles that carry no meaning beside a number or a date. They do matter beside an
/// e-mail address or a code, where they could be a part of it.
pub(super) const GRAMMAR: Words = Words(
    "has had been do did they he ha han hemos habeis sido nos se les estan tenemos seran puedo \
    hat haben wurde wurden werden sein uns einem einer im kann ont avons avez ete serait fait peux \
    hanno abbiamo avete stato stata stati erano sarebbe ci nel posso tem temos seremos sao",
);

/// Verbs of paying, charging and showing, which state an amount in any of their forms.
pub(super) const AMOUNT_VERBS: Words = Words(
    "pay charge billed spent cost pagar cobrar cargar costar zahlen gezahlt berechnet kosten betragt \
    payer prelever debiter couter pagare addebitare speso custar",
);

/// Words that name a value without saying which.
pub(super) const VALUE_NAMES: Words =
    Words("number num nr n code ref reference id numero nro codigo referencia nummer codice riferimento");

pub(super) const NEGATIONS: Words = Words(
    "no not t dont doesnt didnt isnt wasnt cant cannot wont havent never neither nor none nothing without except \
    ni nunca ningun ninguno ninguna nada sin tampoco excepto salvo \
    nicht nein kein keine keinen keiner nie nichts nix ohne weder außer ausser \
    non ne pas jamais aucun aucune rien sans sauf \
    nessun nessuno nessuna niente senza tranne \
    nao nem nenhum nenhuma sem exceto",
);

/// Words of uncertainty, of alternatives, and of values that no longer hold.
pub(super) const HEDGES: Words = Words(
    "or but maybe perhaps if unless either instead wrong former previous lost forgot wait ends ending starts \
    pero quiza quizas depende antiguo antigua viejo anterior equivocado incorrecto perdi espera termina acaba empieza \
    oder aber vielleicht eventuell wenn falls statt alte alten fruher falsch falsche verloren vergessen endet beginnt \
    ou mais peut ancien ancienne faux mauvais perdu oublie finit termine commence \
    oppure forse dipende vecchio vecchia sbagliato sbagliata perso finisce inizia \
    mas talvez antigo antiga errado errada esqueci comeca",
);

/// With these, a customer takes back what came before.
pub(super) const RETRACTIONS: Words = Words(
    "sorry oops ignore scratch forget kidding mistake another perdon olvida ignora broma otro vergiss ups versehen \
    anderen pardon oubliez erreur autre scusa scusi errore altro desculpa esquece engano outro",
);

/// Signs with which a customer refuses the thing beside them.
pub(super) const REFUSING_SIGNS: [char; 4] = ['👎', '❌', '🚫', '⛔'];

/// Words near a phone number or an e-mail address that may not be the one asked for.
pub(super) const OTHER_ADDRESS: Words = Words(
    "old was used your from wrote called tried order invoice account reference fax \
    era vuestro escribi llame pedido factura cuenta dni \
    war ihre eure geschrieben angerufen bestellung bestellnummer rechnung kundennummer \
    etait votre ecrit appele commande facture \
    vostro vostra scritto chiamato ordine fattura \
    vosso escrevi liguei encomenda fatura nif cpf",
);
