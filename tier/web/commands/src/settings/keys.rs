//! The tier's keys, as `config keys` lists them.

use node::config::Key;

pub(super) const KEYS: &[Key] = &[
    Key { name: "web", about: "HOST:PORT of the pages and the API for apps; default disabled" },
    Key { name: "web_url", about: "address at which browsers reach the pages; required beyond loopback" },
    Key { name: "web_public", about: "second address, which serves customers alone; default disabled" },
    Key {
        name: "web_public_url",
        about: "address at which customers reach that port; required beyond loopback; default none",
    },
    Key { name: "web_tls_cert", about: "PEM file with a certificate for browsers; default tls_cert" },
    Key { name: "web_tls_key", about: "PEM file with that certificate's private key; default tls_key" },
    Key { name: "web_limits", about: "changed limits of the web tier, as user_calls=600; default none" },
    Key {
        name: "planning_workers",
        about: "planning jobs that this instance runs at once, 0 for none; default 2",
    },
    Key {
        name: "token_signing_key",
        about: "file with the private key that signs the web tier's tokens; default none",
    },
    Key { name: "oidc_issuer", about: "OpenID Connect provider for single sign-on; default disabled" },
    Key { name: "oidc_client_id", about: "client id at that provider; default none" },
    Key { name: "oidc_client_secret_file", about: "file with that client's secret; default none" },
    Key {
        name: "oidc_client_auth",
        about: "way to send that secret: client_secret_basic or client_secret_post; default as the provider offers",
    },
    Key {
        name: "oidc_trust_email",
        about: "accept e-mail addresses that the provider sends without email_verified; default false",
    },
    Key {
        name: "web_proxies",
        about: "networks of the proxies in front of the pages; required beyond loopback",
    },
    Key {
        name: "webhook_networks",
        about: "private networks of webhooks, mail servers and exchanges; default none",
    },
    Key { name: "media_servers", about: "HOST:PORT of media servers, separated by commas; default embedded" },
    Key {
        name: "turn_servers",
        about: "URLs of TURN servers for browsers, separated by commas; default none",
    },
    Key { name: "turn_secret_file", about: "file with the secret that those TURN servers have" },
    Key {
        name: "media_listen",
        about: "HOST:PORT at which a media server is controlled; default 127.0.0.1:7490",
    },
    Key {
        name: "media_secret_file",
        about: "file with the secret of media servers and web instances; default none",
    },
    Key { name: "media_address", about: "IP address on which the audio ports open; default sip_listen" },
    Key {
        name: "media_public_address",
        about: "IP address at which trunks and browsers reach those ports; default sip_address",
    },
    Key {
        name: "media_rtp_ports",
        about: "UDP ports for the audio of trunks and SIP phones; default 20000-29999",
    },
    Key { name: "media_webrtc_port", about: "UDP and TCP port for the audio of browsers; default 7491" },
    Key {
        name: "media_latch_networks",
        about: "networks from which phones behind NAT may send audio; default none",
    },
    Key { name: "media_max_calls", about: "calls that a media server carries at once; default 500" },
    Key { name: "media_account_percent", about: "part of those calls that one account may have; default 80" },
    Key {
        name: "media_drain_s",
        about: "seconds that a stopping media server waits for its calls to move; default 60",
    },
    Key { name: "store_files", about: "s3://BUCKET/PREFIX for new files; default in the store" },
    Key { name: "webhook_proxy", about: "proxy for webhooks to the internet; default none" },
    Key { name: "smtp", about: "SMTP account for the product's own mails; default none" },
    Key {
        name: "sip_listen",
        about: "IP address of the ports for SIP; default the local one towards the PBX",
    },
    Key {
        name: "sip_address",
        about: "IP address at which PBXs reach us; default the local one towards each",
    },
    Key {
        name: "store",
        about: "SQLite file or postgres://… of the messages; default messages.sqlite in the data folder",
    },
    Key {
        name: "store_key_file",
        about: "file with the store's master key; default messages.key in the data folder",
    },
];
