//! Ratings, thanks and requests after a conversation's end.

use super::{connect, listed, newest_thread, receive, serve, text_message};
use crate::harness::Shop;
use channels::Channel;
use messages::content::message::{self, View};
use messages::delivery::set_aside::Reason;

/// The customer's replies, the score that counts, and whether an agent gets a new conversation.
const CASES: &[(&[&str], Option<u8>, bool)] = &[
    (&["4", "2. The saddle came scratched, swap it"], Some(4), true),
    (&["4", "3, and the lamp too"], Some(4), true),
    (&["4", "4 ★★★★"], Some(4), false),
    (&["3/5 boxes were damaged"], None, true),
    (&["2 de 5 paquetes no han llegado"], None, true),
    (&["4 stars fell off the garland"], None, true),
    (&["1. Change my address"], None, true),
    (&["3. Mai passt mir"], None, true),
    (&["5 €"], None, true),
    (&["2 very late"], None, true),
    (&["2 - it leaks again, ring me"], Some(2), true),
    (&["5, great. Cancel my plan"], Some(5), true),
    (&["5\nThe invoice is missing"], Some(5), true),
    (&["４"], Some(4), false),
    (&["4 danke"], Some(4), false),
    (&["5 grazie mille"], Some(5), false),
    (&["4/5 stars"], Some(4), false),
    (&["5. Nora was really helpful"], Some(5), false),
    (&["3\n\nSent from my phone"], Some(3), false),
    (&["Thank you, Nora :)", "4"], Some(4), false),
    (&["Muchas gracias Nora\nLuis"], None, false),
    (&["Thanks!\n\nKind regards,\nLuis Prado\nHead of Sales | Acme Ltd\n+34 611 000 000"], None, false),
    (&["Thanks!\nLuis\nthe lamp flickers too"], None, true),
    (&["Thanks!\nLuis\nPS: Send The Invoice"], None, true),
    (&["Thanks Nora, call me"], None, true),
    (&["Thanks, Refund"], None, true),
    (&["Nora"], None, true),
    (&["Loved “The new bell is on its way. Anything else?”", "5"], Some(5), false),
    (&["Le ha gustado «The new bell is on…»"], None, false),
    (&["Reacted 👍 to \"The new bell is on its way. Anything else?\""], None, false),
    (&["Disliked “The new bell is on its way. Anything else?”"], None, true),
    (&["Loved “Blue helmet, size M”"], None, true),
    (&["Liked “The new bell” but it is too small"], None, true),
];

#[tokio::test]
async fn a_request_reaches_an_agent_and_a_courtesy_does_not() {
    let shop = Shop::on_sqlite().await;
    let line = connect(&shop, Channel::Sms).await;
    let mut wrong = Vec::new();
    for (customer, (replies, score, reaches_agent)) in CASES.iter().enumerate() {
        receive(&shop, &line, text_message(customer, "My bell is broken")).await;
        serve(&shop, &newest_thread(&shop).await).await;
        for reply in *replies {
            receive(&shop, &line, text_message(customer, reply)).await;
        }
        let thread = newest_thread(&shop).await;
        let stored = message::after(&shop.store, &thread, View::All, 0).await.unwrap();
        let scores: Vec<u8> = stored.iter().filter_map(|one| one.body.rating).collect();
        if scores != score.as_slice() || thread.open != *reaches_agent {
            wrong.push((replies, scores, thread.open));
        }
    }
    assert!(wrong.is_empty(), "{wrong:?}");
    let reasons: Vec<Reason> = listed(&shop).await.iter().map(|row| row.reason).collect();
    assert_eq!(reasons, [Reason::Thanks], "only the long signature was a guess");
}
