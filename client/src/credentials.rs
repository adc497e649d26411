//! TLS and tokens, for a closed cluster.

use access::tls::{self, Trust};
use access::{Error, Watched};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use tonic::metadata::AsciiMetadataValue;
use tonic::service::Interceptor;
use tonic::service::interceptor::InterceptedService;
use tonic::transport::{Channel, Endpoint, Uri};
use tonic::{Request, Status};

/// A connection that sends a token with each call. The generated clients take it as they take a [`Channel`].
pub type Link = InterceptedService<Channel, Token>;

/// The source of a caller's token, which is asked at each call. The default is no token.
#[derive(Clone, Default)]
pub struct Token(Option<Arc<dyn Fn() -> String + Send + Sync>>);

impl Token {
    /// A token that never changes.
    #[must_use]
    pub fn fixed(token: &str) -> Self {
        let token = token.trim().to_owned();
        Self::from_fn(move || token.clone())
    }

    /// A token that a function keeps fresh.
    pub fn from_fn(present: impl Fn() -> String + Send + Sync + 'static) -> Self {
        Self(Some(Arc::new(present)))
    }

    /// A token in a file, which may be replaced.
    ///
    /// # Errors
    /// When the file cannot be read, or holds no token.
    pub fn from_file(path: &Path) -> Result<Self, Error> {
        let file = Watched::open(&[path], |texts| match texts[0].split('.').count() {
            3 => Ok(texts[0].split_whitespace().collect::<String>()),
            _ => {
                Err(Error::new("the file holds no token: write the output of `centralita token issue` to it"))
            }
        })?;
        Ok(Self::from_fn(move || file.get().to_string()))
    }

    pub(crate) fn present(&self) -> Option<String> {
        self.0.as_ref().map(|present| present())
    }

    /// A channel with this token.
    #[must_use]
    pub fn on(&self, channel: Channel) -> Link {
        InterceptedService::new(channel, self.clone())
    }
}

impl Interceptor for Token {
    fn call(&mut self, mut request: Request<()>) -> Result<Request<()>, Status> {
        if let Some(present) = &self.0 {
            let value = AsciiMetadataValue::try_from(format!("Bearer {}", present()));
            let value = value.map_err(|_| Status::unauthenticated("the token is not one line of text"))?;
            request.metadata_mut().insert("authorization", value);
        }
        Ok(request)
    }
}

impl std::fmt::Debug for Token {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Token").finish_non_exhaustive()
    }
}

/// A caller's credentials. The default suits an open cluster.
#[derive(Debug, Clone, Default)]
pub struct Credentials {
    /// Authorities of the nodes' certificates; `None`: no TLS.
    pub trust: Option<Trust>,
    /// The token.
    pub token: Token,
}

impl Credentials {
    /// A channel that connects when it is used.
    #[must_use]
    pub fn lazy(&self, endpoint: &Endpoint) -> Channel {
        match self.trust_for(endpoint) {
            Some(trust) => {
                endpoint.connect_with_connector_lazy(tower::service_fn(move |uri| dial(uri, trust.clone())))
            }
            None => endpoint.connect_lazy(),
        }
    }

    /// Connects now.
    ///
    /// # Errors
    /// When the node cannot be reached, or its certificate is not accepted.
    pub async fn connect(&self, endpoint: &Endpoint) -> Result<Link, tonic::transport::Error> {
        let channel = match self.trust_for(endpoint) {
            Some(trust) => {
                endpoint
                    .connect_with_connector(tower::service_fn(move |uri| dial(uri, trust.clone())))
                    .await?
            }
            None => endpoint.connect().await?,
        };
        Ok(self.token.on(channel))
    }

    /// The same, with the system's authorities if none are given and an address starts with `https://`. Nodes that
    /// answers name have no scheme, and must not be called in plain text then.
    #[must_use]
    pub fn for_addresses(mut self, addresses: &[impl AsRef<str>]) -> Self {
        if addresses.iter().any(|address| address.as_ref().starts_with("https://")) {
            self.trust.get_or_insert(Trust::System);
        }
        self
    }

    fn trust_for(&self, endpoint: &Endpoint) -> Option<Trust> {
        self.clone().for_addresses(&[endpoint.uri().to_string()]).trust
    }
}

async fn dial(uri: Uri, trust: Trust) -> std::io::Result<hyper_util::rt::TokioIo<tls::Connection>> {
    let address = format!("{}:{}", uri.host().unwrap_or_default(), uri.port_u16().unwrap_or(443));
    match tls::connect(&address, Some(&trust), tls::HTTP_2).await {
        Err(error) if tls::is_plain_peer(&error) => {
            Err(std::io::Error::other("the node does not answer with TLS"))
        }
        connected => connected.map(hyper_util::rt::TokioIo::new),
    }
}

/// The flags by which every tool takes its credentials.
#[derive(Debug, Clone, Default, clap::Args)]
#[command(about = None, long_about = None)]
pub struct CredentialArgs {
    /// Use TLS, and trust the authorities in this PEM file [env: CENTRALITA_TLS_CA].
    #[arg(long, global = true, value_name = "FILE")]
    pub tls_ca: Option<PathBuf>,
    /// Send the token in this file [env: CENTRALITA_TOKEN_FILE, or the token itself in CENTRALITA_TOKEN].
    #[arg(long, global = true, value_name = "FILE")]
    pub token_file: Option<PathBuf>,
}

impl CredentialArgs {
    /// Reads the files that flags or variables name. Empty variables are ignored.
    ///
    /// # Errors
    /// When a file is unusable.
    pub fn load(&self) -> Result<Credentials, Error> {
        let variable = |name| std::env::var(name).ok().filter(|value| !value.is_empty());
        let file = |flag: &Option<PathBuf>, name| flag.clone().or_else(|| variable(name).map(PathBuf::from));
        let token = match file(&self.token_file, "CENTRALITA_TOKEN_FILE") {
            Some(path) => Token::from_file(&path)?,
            None => variable("CENTRALITA_TOKEN").as_deref().map(Token::fixed).unwrap_or_default(),
        };
        Ok(Credentials {
            trust: file(&self.tls_ca, "CENTRALITA_TLS_CA").as_deref().map(Trust::open).transpose()?,
            token,
        })
    }
}
