//! The yardstick: rtpengine without its kernel module.

use crate::Result;
use crate::phones::{self, Measurement, Phone};
use crate::process::Process;
use std::net::UdpSocket;
use std::process::Command;
use std::time::Duration;

const CONTROL: &str = "127.0.0.1:2223";

pub fn measure(calls: Vec<[Phone; 2]>, seconds: u32) -> Result<Measurement> {
    let server = Process::start(
        Command::new("rtpengine")
            .args(["--config-file=none", "--foreground", "--table=-1", "--interface=127.0.0.1"])
            .args(["--port-min=20000", "--port-max=29999", "--log-stderr", "--log-level=3"])
            .arg(format!("--listen-ng={CONTROL}")),
    )?;
    let control = UdpSocket::bind("127.0.0.1:0")?;
    control.connect(CONTROL)?;
    control.set_read_timeout(Some(Duration::from_secs(10)))?;
    for (call, [caller, callee]) in calls.iter().enumerate() {
        callee.socket.connect(("127.0.0.1", negotiate(&control, call, "offer", caller)?))?;
        caller.socket.connect(("127.0.0.1", negotiate(&control, call, "answer", callee)?))?;
    }
    phones::talk(calls, seconds, &server)
}

/// Sends one phone's SDP in a bencoded dictionary, and returns the port that the other phone is to send to.
fn negotiate(control: &UdpSocket, call: usize, command: &str, phone: &Phone) -> Result<u16> {
    let port = phone.socket.local_addr()?.port();
    let sdp = format!(
        "v=0\r\no=- 1 1 IN IP4 127.0.0.1\r\ns=-\r\nc=IN IP4 127.0.0.1\r\nt=0 0\r\nm=audio {port} RTP/AVP 0\r\n"
    );
    let id = format!("call-{call}");
    let mut words = vec!["call-id", &id, "command", command, "from-tag", "caller", "sdp", &sdp];
    if command == "answer" {
        words.extend(["to-tag", "callee"]);
    }
    let entries: Vec<_> = words.iter().map(|word| format!("{}:{word}", word.len())).collect();
    control.send(format!("{id}-{command} d{}e", entries.concat()).as_bytes())?;

    let mut buffer = [0; 4_096];
    let length = control.recv(&mut buffer)?;
    let reply = String::from_utf8_lossy(&buffer[..length]);
    let (_, stream) = reply.split_once("m=audio ").ok_or_else(|| format!("rtpengine replied {reply}"))?;
    Ok(stream.split(' ').next().unwrap_or_default().parse()?)
}
