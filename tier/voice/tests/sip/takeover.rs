//! A dialer adopts the parties of its predecessor.

use std::time::Duration;

use voice::sip::Srtp;
use voice::{Adopted, End, Refusal, SavedDialog};

use crate::media_server::stream;
use crate::message::sound;
use crate::pbx::{Pbx, server, skip};

#[tokio::test]
async fn a_party_outlives_several_dialers_even_if_they_do_not_save_it() {
    let mut pbx = Pbx::with_audio(Srtp::Optional).await;
    let theirs = stream("RTP/SAVP 8,a=crypto:4 KEY,m=video 4002 RTP/AVP 96");
    let (party, mut phone, answer, remote) = pbx.connected(&theirs).await;
    let mut saved = pbx.dialer.save(party).await.unwrap();
    let mut sequence = 0;
    for (version, saves) in [(2, true), (3, false), (3, true), (4, false)] {
        // A real takeover takes longer than this.
        tokio::time::sleep(Duration::from_millis(50)).await;
        pbx.replace_dialer().await;
        let adopted = pbx.dialer.adopt(saved.clone()).await;
        assert_eq!(adopted, Ok(Adopted { party, local: server(6000), remote: Some(remote) }));
        let invite = pbx.answer("INVITE sip:phone@", 200, &theirs).await;
        let contact = format!("Contact: <sip:centre@{}>", pbx.address);
        invite.has(&[&contact, "m=audio 6000 RTP/SAVP 8\r", "a=crypto:4 ", "m=video 0 "]);
        assert_eq!(invite.origin(), (answer.origin().0, version));
        assert!(invite.sequence() > sequence);
        sequence = invite.sequence();
        assert_eq!(pbx.media().await, remote);
        if saves {
            saved = pbx.dialer.save(party).await.unwrap();
        }
    }
    assert!(!pbx.unread.iter().any(|message| message.0.starts_with("BYE")));
    assert_ne!(pbx.connected(&theirs).await.0, party);
    pbx.ask(&phone.request("BYE", ""), 200).await;
    pbx.ends(party, End::HungUp).await;
}

#[tokio::test]
async fn a_party_whose_bye_was_missed_ends_also_after_crossed_offers() {
    let mut pbx = Pbx::with_audio(Srtp::Off).await;
    let (party, ..) = pbx.connected(&sound(4000, "sendrecv")).await;
    let saved = pbx.dialer.save(party).await.unwrap();
    pbx.replace_dialer().await;
    pbx.dialer.adopt(saved).await.unwrap();
    pbx.answer("INVITE", 491, "").await;
    pbx.media().await;
    pbx.answer("INVITE", 481, "").await;
    pbx.ends(party, End::HungUp).await;
}

#[tokio::test]
async fn a_request_waits_for_the_adoption_of_its_dialog() {
    let mut pbx = Pbx::with_audio(Srtp::Off).await;
    let offer = sound(4000, "sendrecv");
    let (party, mut adopted, ..) = pbx.connected(&offer).await;
    let (_, mut forgotten, ..) = pbx.connected(&offer).await;
    let saved = pbx.dialer.save(party).await.unwrap();
    pbx.replace_dialer().await;
    let refreshes = [adopted.request("INVITE", &offer), forgotten.request("INVITE", &offer)];
    for refresh in &refreshes {
        pbx.ask(refresh, 100).await;
    }
    pbx.dialer.adopt(saved).await.unwrap();
    pbx.response(&refreshes[0], 200).await.has(&["m=audio 6000 "]);
    skip(16).await;
    pbx.response(&refreshes[1], 481).await;
}

#[tokio::test]
async fn an_adopted_dialog_stays_with_the_server_that_knows_it() {
    let mut pbx = Pbx::with_audio(Srtp::Off).await;
    let (party, phone, ..) = pbx.connected(&sound(4000, "sendrecv")).await;
    let other = Pbx::with_audio(Srtp::Off).await;
    other.dialer.adopt(pbx.dialer.save(party).await.unwrap()).await.unwrap();
    assert!(phone.is_in(&pbx.expect("INVITE").await));
}

#[tokio::test]
async fn both_saved_forms_can_be_hung_up() {
    let mut pbx = Pbx::with_audio(Srtp::Off).await;
    let (party, phone, ..) = pbx.connected(&sound(4000, "sendrecv")).await;
    let saved = pbx.dialer.save(party).await.unwrap();
    pbx.replace_dialer().await;
    pbx.dialer.hang_up_saved(saved).await;
    assert!(phone.is_in(&pbx.expect("BYE").await));

    let old = SavedDialog("call\n<sip:centre@pbx>;tag=1\n<sip:201@pbx>;tag=2\nsip:201@pbx".to_owned());
    assert_eq!(pbx.dialer.adopt(old.clone()).await, Err(Refusal::Gone));
    pbx.dialer.hang_up_saved(old).await;
    pbx.expect("BYE sip:201@pbx").await.has(&["Call-ID: call\r", "CSeq: 1000001 "]);
}
