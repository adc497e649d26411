use super::Role::{Consulted, Joined, Listening, Member, Successor, Whispering};
use super::{Guest, Parties, Role};
use crate::Party;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;

const CUSTOMER: Party = Party(0);
const AGENT: Party = Party(1);
/// The customer, the agent and two guests.
const LETTERS: [char; 4] = ['c', 'a', 'x', 'y'];

fn talking(roles: &[Role]) -> Parties {
    let guests =
        roles.iter().zip(2..).map(|(&role, id)| Guest { party: Party(id), role, has_answered: true });
    Parties {
        customer: Some(CUSTOMER),
        agent: Some(AGENT),
        is_agent_with_customer: true,
        guests: guests.collect(),
    }
}

fn on_hold(roles: &[Role]) -> Parties {
    Parties { is_agent_with_customer: false, ..talking(roles) }
}

fn without_agent(roles: &[Role]) -> Parties {
    Parties { agent: None, ..on_hold(roles) }
}

fn ringing(mut parties: Parties) -> Parties {
    parties.guests[0].has_answered = false;
    parties
}

/// `a:cx` means that the agent hears the customer and the first guest.
fn describe(parties: &Parties) -> String {
    let letter = |party: Party| LETTERS[party.0 as usize];
    let mut entries = Vec::new();
    for (party, heard) in parties.hearing() {
        entries.push(format!("{}:{}", letter(party), String::from_iter(heard.into_iter().map(letter))));
    }
    entries.join(" ")
}

#[test]
fn who_hears_whom() {
    for (name, parties, expected) in [
        ("a plain call", talking(&[]), "c:a a:c"),
        ("a hold", on_hold(&[]), "c: a:"),
        ("a consultation rings", ringing(on_hold(&[Consulted])), "c: a:x x:"),
        ("a consultation", on_hold(&[Consulted]), "c: a:x x:a"),
        ("back with the customer", talking(&[Consulted]), "c:a a:c x:"),
        ("a member rings", ringing(talking(&[Member])), "c:a a:c x:"),
        ("a conference", talking(&[Member, Member]), "c:axy a:cxy x:cay y:cax"),
        ("a hold in a conference", on_hold(&[Member]), "c: a:x x:a"),
        ("a consultation in a conference", on_hold(&[Member, Consulted]), "c: a:y x: y:a"),
        ("listening", talking(&[Listening]), "c:a a:c x:ca"),
        ("listening to a hold", on_hold(&[Listening]), "c: a: x:a"),
        ("whispering", talking(&[Whispering]), "c:a a:cx x:ca"),
        ("whispering in a conference", talking(&[Member, Whispering]), "c:ax a:cxy x:ca y:cax"),
        ("whispering in a consultation", on_hold(&[Consulted, Whispering]), "c: a:xy x:a y:ax"),
        ("joining", talking(&[Joined]), "c:ax a:cx x:ca"),
        ("a conference without its agent", without_agent(&[Member, Whispering]), "c:x x:c y:"),
        ("a consultation without its agent", without_agent(&[Consulted]), "c: x:"),
        ("a transfer to an outside number", on_hold(&[Successor, Listening]), "c:x a: x:c y:"),
    ] {
        assert_eq!(describe(&parties), expected, "{name}");
    }
}

fn random_parties(seed: u64) -> Parties {
    const ROLES: [Role; 6] = [Consulted, Member, Successor, Listening, Whispering, Joined];
    let mut random = ChaCha8Rng::seed_from_u64(seed);
    let mut guests = Vec::new();
    for id in 2..random.random_range(2..10) {
        let role = ROLES[random.random_range(0..ROLES.len())];
        guests.push(Guest { party: Party(id), role, has_answered: random.random_bool(0.8) });
    }
    Parties {
        customer: random.random_bool(0.9).then_some(CUSTOMER),
        agent: random.random_bool(0.8).then_some(AGENT),
        is_agent_with_customer: random.random_bool(0.5),
        guests,
    }
}

#[test]
fn private_speech_stays_private_in_any_call() {
    for seed in 0..10_000 {
        let parties = random_parties(seed);
        let hearing = parties.hearing();
        let heard_by_customer = hearing.get(&CUSTOMER).cloned().unwrap_or_default();
        assert!(hearing.iter().all(|(party, heard)| !heard.contains(party)), "seed {seed}: an echo");

        for Guest { party, role, has_answered } in parties.guests {
            let mut hearers = hearing.keys().filter(|other| hearing[other].contains(&party));
            let is_private = match role {
                Listening => hearers.next().is_none(),
                Whispering => hearers.all(|hearer| *hearer == AGENT),
                // The customer hears neither side of a consultation.
                Consulted => hearers.all(|hearer| *hearer != CUSTOMER && !heard_by_customer.contains(hearer)),
                Member | Successor | Joined => true,
            };
            assert!(is_private, "seed {seed}: {party:?} is overheard as {role:?} in {hearing:?}");
            assert!(
                has_answered || hearing[&party].is_empty(),
                "seed {seed}: a ringing phone hears the call"
            );
        }
    }
}
