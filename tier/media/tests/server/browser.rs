//! Offers and answers. The web tier's tests connect real browsers.

use crate::fixture::*;
use media::{Connection, Error, RoomState, ServerSettings};

fn offering(payload_types: &str) -> RoomState {
    let fingerprint = ["AB"; 32].join(":");
    let offer = format!(
        "v=0\no=- 1 2 IN IP4 127.0.0.1\ns=-\nt=0 0\na=group:BUNDLE 0\nm=audio 9 UDP/TLS/RTP/SAVPF {payload_types}\n\
         c=IN IP4 0.0.0.0\na=ice-ufrag:abcd\na=ice-pwd:abcdefghijklmnopqrstuvwx\na=fingerprint:sha-256 {fingerprint}\n\
         a=setup:actpass\na=mid:0\na=sendrecv\na=rtcp-mux\na=rtpmap:109 opus/48000/2\na=rtpmap:9 G722/8000\n\
         a=rtpmap:8 PCMA/8000\na=rtpmap:101 telephone-event/8000\n"
    );
    call(Connection::Rtp { remote: None }, Connection::WebRtc { offer })
}

#[tokio::test]
async fn the_first_codec_that_we_have_is_chosen_and_only_a_changed_offer_is_answered_anew() {
    let servers = embedded(ServerSettings { webrtc_public_address: "127.0.0.7".parse().ok(), ..settings() });
    let mut room = create(&servers).await;
    for (offered, chosen) in [("109 9 8 101", "SAVPF 109\r"), ("9 8 109 101", "SAVPF 8 101\r")] {
        let mut state = offering(offered);
        let endpoints = room.apply(&state, &[]).await.unwrap();
        let answer = &endpoints.answers[&AGENT];
        for part in [chosen, "a=ice-lite", " 127.0.0.1 ", " 127.0.0.7 ", "tcptype passive"] {
            assert!(answer.contains(part), "{part} is not in {answer}");
        }
        state.settings.participants.clear();
        assert_eq!(room.apply(&state, &[]).await.unwrap(), endpoints);
    }
    let endpoints = room.apply(&offering("9"), &[]).await.unwrap();
    assert_eq!(endpoints.failed, [(AGENT, Error::BadOffer)].into());
}

#[tokio::test]
async fn embedded_servers_share_a_machine() {
    let instances = [(); 2].map(|()| embedded(ServerSettings { webrtc_port: None, ..settings() }));
    for servers in &instances {
        let endpoints = create(servers).await.apply(&offering("109 9 8 101"), &[]).await.unwrap();
        assert_eq!(endpoints.failed, [].into());
    }
}
