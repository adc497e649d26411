//! The web tier's settings, which share the node's flags, variables and file.

mod keys;
mod media;
mod web;

pub use self::media::MediaLayer;
pub use self::web::WebLayer;

/// The settings of the whole program from one source.
pub type Layer = node::config::Layer<WebLayer>;
/// The effective settings of the whole program.
pub type Settings = node::config::Settings<WebLayer>;

#[cfg(test)]
mod tests {
    use super::*;
    use node::config::{TierLayer, from_environment};

    #[test]
    fn every_key_can_be_set_and_bad_values_are_refused() {
        for key in WebLayer::KEYS {
            let mut layer = WebLayer::default();
            let good = match key.name {
                "web" => "127.0.0.1:0",
                "web_url" => "https://example.com",
                "web_proxies" | "webhook_networks" => "10.0.0.0/8, ::1",
                "store_files" => "s3://files/centralita",
                "webhook_proxy" => "http://proxy.example.com:3128",
                "smtp" => "smtps://mail.example.com?from=desk@example.com",
                "sip_listen" | "sip_address" => " 192.0.2.7",
                "media_address" | "media_public_address" | "media_latch_networks" => " 192.0.2.7",
                "media_servers" => "a:1, b:2",
                "turn_servers" => "turns:a:443, turn:b",
                "media_listen" => "127.0.0.1:0",
                "media_rtp_ports" => "20000 - 20099",
                "media_webrtc_port" | "media_max_calls" | "media_drain_s" => "3",
                "media_account_percent" => "50 %",
                "web_public" => "127.0.0.1:0",
                "web_public_url" => "https://example.com",
                "web_limits" => "user_calls = 5,",
                "planning_workers" => "0",
                "oidc_client_auth" => "client_secret_post",
                "oidc_trust_email" => "True",
                _ => "text",
            };
            assert_eq!(layer.set(key.name, good), Some(Ok(())), "{}", key.name);
            assert_ne!(layer, WebLayer::default(), "{} is stored", key.name);
        }
        let mut layer = WebLayer::default();
        for (key, bad) in [("media_rtp_ports", "29999-20000"), ("media_public_address", "0.0.0.0")] {
            assert!(matches!(layer.set(key, bad), Some(Err(_))), "{key} = {bad}");
        }
        assert_eq!(layer.set("lisen", "x"), None);
    }

    #[test]
    fn a_misspelt_variable_is_refused_and_those_of_other_programs_are_not() {
        let read = |name: &str| from_environment::<WebLayer>([(name.to_owned(), "x".to_owned())]);
        let slip = read("CENTRALITA_STORE_FILE").unwrap_err().to_string();
        assert!(slip.contains("CENTRALITA_STORE_FILES"), "{slip}");
        for name in ["CENTRALITA_DB", "CENTRALITA_DB_URL", "CENTRALITA_STORAGE", "CENTRALITA_BANK_TRACES"] {
            assert_eq!(read(name), Ok(Layer::default()), "{name}");
        }
    }
}
