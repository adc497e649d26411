//! A `postgres://` address. The driver parses it, apart from the parameters of libpq that it lacks.

use super::tls::{Mode, Tls};
use crate::{Error, Result};
use percent_encoding::percent_decode_str;
use tokio_postgres::Config;
use tokio_postgres::config::{Host, TargetSessionAttrs};

const DEFAULT_PORT: u16 = 5432;

pub(crate) struct Address {
    pub(super) config: Config,
    pub(super) tls: Tls,
}

/// One host of an address.
pub(super) struct Server {
    /// For messages.
    pub(super) name: String,
    pub(super) config: Config,
    pub(super) is_unix_socket: bool,
}

pub(super) fn invalid(cause: impl std::fmt::Display) -> Error {
    Error::invalid(format!("the store's address is wrong: {cause}"))
}

impl Address {
    pub(crate) fn parse(url: &str) -> Result<Self> {
        // A password may have a question mark.
        let hosts_at = url.find('@').unwrap_or(0);
        let query_at = url[hosts_at..].find('?').map_or(url.len(), |at| hosts_at + at);
        let (base, query) = url.split_at(query_at);
        let mut tls = Tls::default();
        let mut target = TargetSessionAttrs::Any;
        let mut others = Vec::new();
        for parameter in query.trim_start_matches('?').split('&').filter(|parameter| !parameter.is_empty()) {
            let (name, value) = parameter.split_once('=').unwrap_or((parameter, ""));
            let value = percent_decode_str(value).decode_utf8_lossy();
            let file = Some(value.as_ref().into()).filter(|_| !value.is_empty());
            match name {
                "sslmode" => tls.mode = Some(value.parse()?),
                "ssl" if value == "true" => tls.mode = Some(Mode::Require),
                "sslrootcert" => tls.authorities = file,
                "sslcert" => tls.certificate = file,
                "sslkey" => tls.key = file,
                "target_session_attrs" => target = parse_target(&value)?,
                _ => others.push(parameter),
            }
        }
        let mut config = format!("{base}?{}", others.join("&")).parse::<Config>().map_err(|error| {
            let cause = std::error::Error::source(&error).map_or(error.to_string(), ToString::to_string);
            invalid(format_args!("{cause} (the form is postgres://user:password@host/database?name=value)"))
        })?;
        config.target_session_attrs(target);
        Ok(Self { config, tls })
    }

    pub(crate) fn database(&self) -> &str {
        self.config.get_dbname().or(self.config.get_user()).unwrap_or_default()
    }

    /// The hosts one by one: the driver would wait for ever at a host that accepts and is silent.
    pub(super) fn servers(&self) -> Result<Vec<Server>> {
        let (hosts, numbers, ports) =
            (self.config.get_hosts(), self.config.get_hostaddrs(), self.config.get_ports());
        let count = hosts.len().max(numbers.len());
        if count == 0 {
            return Err(invalid("it names no host"));
        }
        if ![0, count].contains(&hosts.len())
            || ![0, count].contains(&numbers.len())
            || ![0, 1, count].contains(&ports.len())
        {
            return Err(invalid("host, hostaddr and port have different numbers of values"));
        }
        let server = |index: usize| {
            let mut config = self.without_hosts();
            let port = ports.get(index).or(ports.first()).copied().unwrap_or(DEFAULT_PORT);
            let host = match (hosts.get(index), numbers.get(index)) {
                (Some(Host::Tcp(name)), _) => Host::Tcp(name.clone()),
                (_, Some(number)) => Host::Tcp(number.to_string()),
                _ => hosts[index].clone(),
            };
            match &host {
                Host::Tcp(name) => config.host(name),
                Host::Unix(folder) => config.host_path(folder),
            };
            if let Some(number) = numbers.get(index) {
                config.hostaddr(*number);
            }
            config.port(port);
            let name = match &host {
                Host::Tcp(name) => format!("{name}:{port}"),
                Host::Unix(folder) => folder.display().to_string(),
            };
            Server { name, config, is_unix_socket: matches!(host, Host::Unix(_)) }
        };
        Ok((0..count).map(server).collect())
    }

    fn without_hosts(&self) -> Config {
        let (given, mut config) = (&self.config, Config::new());
        if let Some(user) = given.get_user() {
            config.user(user);
        }
        if let Some(password) = given.get_password() {
            config.password(password);
        }
        if let Some(database) = given.get_dbname() {
            config.dbname(database);
        }
        if let Some(options) = given.get_options() {
            config.options(options);
        }
        if let Some(retries) = given.get_keepalives_retries() {
            config.keepalives_retries(retries);
        }
        config.keepalives(given.get_keepalives());
        config.ssl_negotiation(given.get_ssl_negotiation());
        config.channel_binding(given.get_channel_binding());
        config.target_session_attrs(given.get_target_session_attrs());
        config.load_balance_hosts(given.get_load_balance_hosts());
        config
    }
}

fn parse_target(word: &str) -> Result<TargetSessionAttrs> {
    match word {
        "any" | "prefer-standby" => Ok(TargetSessionAttrs::Any),
        "read-write" | "primary" => Ok(TargetSessionAttrs::ReadWrite),
        "read-only" | "standby" => Ok(TargetSessionAttrs::ReadOnly),
        _ => Err(invalid(
            "target_session_attrs must be any, read-write, primary, read-only, standby or prefer-standby",
        )),
    }
}
