//! The syntax of SIP messages and of their SDP bodies. Nothing here touches a socket.

pub(crate) mod address;
pub(crate) mod caller_id;
pub(crate) mod crypto;
pub(crate) mod key_press;
pub(crate) mod parser;
pub(crate) mod response;
pub(crate) mod route;
pub(crate) mod sdp;
pub(crate) mod server_audio;
pub(crate) mod session_timer;
pub(crate) mod status;
