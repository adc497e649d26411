use crate::knowledge;
use bots::learn::{Decision, NgramModel};
use bots::{Knowledge, Phrases, Strictness, built_in};
use flows::reply::Next;

const HOURS: (&str, &str) = ("hours", "when do you open|what are your opening hours|are you open on Sundays");
const RETURNS: (&str, &str) = ("returns", "I want to return my order|how do returns work|can I send it back");
const DELIVERY: (&str, &str) = ("delivery", "where is my parcel|how long does delivery take|track my order");

/// The names of the answers that are given or offered.
fn decided(knowledge: &Knowledge, question: &str, strictness: Strictness) -> String {
    let name = |answer: usize| knowledge.answers[answer].name.clone();
    match NgramModel::learn(knowledge).rank(question).decide(strictness) {
        Decision::Answer(answer) => name(answer),
        Decision::Offer(answers) => answers.into_iter().map(name).collect::<Vec<_>>().join(" or ") + "?",
        Decision::HandOver => "a person".to_owned(),
    }
}

fn expect(knowledge: &Knowledge, cases: &[(&str, &str)]) {
    for (question, expected) in cases {
        assert_eq!(decided(knowledge, question, Strictness::Normal), *expected, "{question}");
    }
}

#[test]
fn three_examples_an_answer_are_enough_and_slips_do_no_harm() {
    let cases = [
        ("Opening hours on Saturday?", "hours"),
        ("id like to retrun an order, how do returns wrok", "returns"),
        ("MY PARCEL HASN'T COME", "delivery"),
        ("the brakes squeak badly", "a person"),
        ("???", "a person"),
    ];
    expect(&knowledge(&[HOURS, RETURNS, DELIVERY]), &cases);
}

#[test]
fn a_single_answer_does_not_take_every_question_and_none_takes_none() {
    expect(&knowledge(&[HOURS]), &[("is the shop open today", "hours"), ("my invoice is wrong", "a person")]);
    expect(&knowledge(&[]), &[("is the shop open today", "a person")]);
}

#[test]
fn any_script_is_learned() {
    // Each has examples about hours and about returns, a question about returns, and an out-of-scope one.
    for [hours, returns, question, stray] in [
        [
            "¿a qué hora abrís?|horario de la tienda",
            "quiero una devolución|devolver un pedido",
            "DEVOLUCION",
            "mi bici hace ruido",
        ],
        [
            "когда вы открыты|часы работы",
            "хочу вернуть товар|как оформить возврат",
            "можно вернуть?",
            "сломался велосипед",
        ],
        ["你们几点开门|营业时间是什么", "我想退货|怎么办理退货", "这个可以退货吗", "自行车坏了"],
        [
            "営業時間を教えて|何時に開きますか",
            "返品したいです|返品の方法",
            "これは返品できる？",
            "自転車が壊れた",
        ],
        ["ร้านเปิดกี่โมง|เวลาทำการ", "ต้องการคืนสินค้า|วิธีคืนสินค้า", "ขอคืนสินค้าได้ไหม", "จักรยานเสีย"],
        ["متى تفتحون|ساعات العمل", "أريد إرجاع الطلب|كيفية إرجاع المنتج", "اِرْجَاع", "دراجتي مكسورة"],
        ["दुकान कब खुलती है|खुलने का समय", "सामान वापस करना है|वापसी कैसे करें", "ऑर्डर वापस करना", "साइकिल टूट गई"],
        ["몇 시에 열어요|영업 시간", "반품하고 싶어요|반품 방법", "반품할래요", "자전거가 고장났다"],
    ] {
        expect(
            &knowledge(&[("hours", hours), ("returns", returns)]),
            &[(question, "returns"), (stray, "a person")],
        );
    }
}

#[test]
fn an_example_gets_its_own_answer_and_one_of_two_answers_gets_both() {
    let mut knowledge =
        knowledge(&[HOURS, RETURNS, ("cancel", "cancel my order|can I send it back"), ("thanks", "👍")]);
    knowledge.out_of_scope.push("are you open to a partnership".to_owned());
    let cases = [
        ("Can I send it back?", "returns or cancel?"),
        ("Are you open to a partnership?", "a person"),
        ("👍🏽👍🏽", "thanks"),
    ];
    expect(&knowledge, &cases);
}

#[test]
fn strictness_moves_the_threshold() {
    let knowledge = knowledge(&[HOURS, RETURNS, DELIVERY]);
    let question = "my friend said that the blue bicycle would take ages";
    assert_eq!(decided(&knowledge, question, Strictness::Loosest), "delivery");
    assert_eq!(decided(&knowledge, question, Strictness::Strictest), "a person");
}

#[test]
fn the_same_examples_give_the_same_scores() {
    let scores =
        || NgramModel::learn(&knowledge(&[HOURS, RETURNS, DELIVERY])).rank("return my parcel").scored;
    assert_eq!(scores(), scores());
}

#[test]
fn a_pressed_choice_gives_its_answer_and_the_last_one_a_person() {
    let (mut knowledge, phrases) = (knowledge(&[HOURS, RETURNS]), Phrases::default());
    knowledge.answers[1].then = Next::Close;
    let offer = built_in::reply(&Decision::Offer(vec![1, 0]), &knowledge, &phrases);
    let press = |at: usize, knowledge: &Knowledge| {
        let decision = built_in::pressed(&offer.messages[0].choices[at].payload, knowledge)?;
        let reply = built_in::reply(&decision, knowledge, &phrases);
        Some((reply.messages[0].text.clone(), reply.next))
    };
    let person = Some((phrases.hand_over.clone(), Next::HandOver));
    assert_eq!(press(0, &knowledge), Some(("About returns.".to_owned(), Next::Close)));
    assert_eq!(press(2, &knowledge), person);

    // The bot was changed after its offer.
    knowledge.answers.pop();
    knowledge.answers[0].text.clear();
    assert_eq!(press(0, &knowledge), None);
    assert_eq!(press(1, &knowledge), person);
}
