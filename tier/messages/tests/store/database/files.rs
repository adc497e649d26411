//! Uploading, reading and deleting files.

use crate::harness::{DOMAIN, NOW, Shop, shops, touchpoint_config};
use channels::Channel;
use messages::content::message::{self, Draft, View};
use messages::content::uploads::{Receiver, Rules, Upload};
use messages::conversations::agent_actions;
use messages::conversations::conversation::Ending;
use messages::conversations::routing_events::{Change, End};
use messages::conversations::threads::Thread;
use messages::maintenance::erasure;
use messages::touchpoints::touchpoint_configs::{self, Settings};
use messages::{Error, blobs};

const CHUNK: usize = 256 << 10;
const HOUR_MS: i64 = 3_600_000;

fn bytes(count: usize) -> Vec<u8> {
    (0..count).map(|at| (at % 251) as u8).collect()
}

impl Shop {
    async fn upload(&self, name: &str, bytes: &[u8]) -> Upload {
        Upload::of(&self.store, &Rules::default(), name, bytes).await.unwrap()
    }

    /// Its text is the name of each file too.
    pub async fn with_files(&self, text: &str, files: &[&[u8]]) -> Draft {
        let uploads = futures::future::join_all(files.iter().map(|bytes| self.upload(text, bytes))).await;
        Draft::new(&messages::new_id(), text, uploads).unwrap()
    }

    async fn read(&self, thread: &Thread, number: i64, position: u8) -> messages::Result<Vec<u8>> {
        message::file(&self.store, thread, View::Customer, number, position).await?.whole().await
    }

    async fn swept(&self) -> (i64, i64) {
        assert!(!blobs::sweep(&self.store).await.unwrap());
        (self.rows("blob").await, self.rows("chunk").await)
    }
}

#[tokio::test]
async fn files_of_any_size_come_back_whole_however_their_bytes_arrive() {
    let files = [1, CHUNK - 1, CHUNK, CHUNK + 1, 3 * CHUNK].map(bytes);
    for shop in shops().await {
        let mut uploads = Vec::new();
        for (file, step) in files.iter().zip([1, 4_099, CHUNK, 5, 2 * CHUNK + 7]) {
            let mut receiver = Receiver::new(&shop.store, Rules::default(), "a.bin").unwrap();
            for part in file.chunks(step) {
                receiver.write(part).await.unwrap();
            }
            uploads.push(receiver.finish().await.unwrap());
        }
        let thread = shop.write("one", Draft::new("1", "", uploads).unwrap()).await;
        for (position, file) in (0..).zip(&files) {
            assert!(shop.read(&thread, 1, position).await.unwrap() == *file, "{position}");
        }
        assert_eq!(shop.read(&thread, 1, 5).await, Err(Error::Unknown("file")));
        let body = message::get(&shop.store, &thread, View::Customer, 1).await.unwrap().body;
        assert_eq!((body.files.len(), body.file.as_ref()), (5, body.files.first()));
        assert_eq!(shop.swept().await, (5, 8));
    }
}

#[tokio::test]
async fn an_upload_serves_one_message_within_an_hour_and_is_then_swept() {
    for shop in shops().await {
        let thread = shop.assigned("one", "hello").await;
        let answer = async |id, uploads: &[&Upload]| {
            let draft = Draft::new(id, "", uploads.iter().copied().cloned().collect()).unwrap();
            change!(shop, agent_actions::answer(&thread.conversation, "ana", draft))
        };
        let (sent, late) = (shop.upload("a", b"a").await, shop.upload("b", b"b").await);
        let mut dropped = Receiver::new(&shop.store, Rules::default(), "c").unwrap();
        dropped.write(&bytes(2 * CHUNK)).await.unwrap();
        assert!(answer("both", &[&sent, &late]).await.is_err(), "an app takes one file a message");
        let number = answer("first", &[&sent]).await.unwrap();
        assert_eq!(answer("first", &[&sent]).await, Ok(number));
        assert!(matches!(answer("second", &[&sent]).await, Err(Error::Invalid(_))));

        shop.clock.advance(HOUR_MS - 1);
        assert_eq!(shop.swept().await, (3, 4));
        shop.clock.advance(1);
        assert!(matches!(answer("third", &[&late]).await, Err(Error::Invalid(_))));
        assert_eq!(shop.swept().await, (1, 1));
        assert!(dropped.write(&bytes(CHUNK)).await.is_err());
        assert_eq!(shop.read(&thread, number, 0).await.unwrap(), b"a");

        let token = late.token(&shop.store, "touch_1_1");
        assert!(Upload::from_token(&shop.store, "touch_1_1", &token).is_ok());
        assert!(Upload::from_token(&shop.store, "touch_1_2", &token).is_err());
    }
}

#[tokio::test]
async fn erasure_and_retention_take_the_keys_at_once_and_the_chunks_by_the_sweep() {
    for shop in shops().await {
        let mut threads = Vec::new();
        for (handle, ended_at) in [("erased", NOW), ("old", 0), ("kept", NOW)] {
            let thread = shop.write(handle, shop.with_files(handle, &[b"a", &bytes(CHUNK + 1)]).await).await;
            let end = End { ending: Ending::Abandoned, ..End::default() };
            shop.decide(&thread, Change::Ended(end), ended_at).await;
            threads.push(thread);
        }
        change!(shop, erasure::erase(&threads[0].contact)).unwrap();
        erasure::expire(&shop.store, DOMAIN, 1).await.unwrap();
        assert_eq!(shop.rows("attachment").await, 2);
        assert_eq!(shop.swept().await, (2, 3));
        assert_eq!(shop.read(&threads[2], 1, 0).await.unwrap(), b"a");
    }
}

#[tokio::test]
async fn a_touchpoints_rules_are_read_as_typed_and_refuse_with_their_cause() {
    let shop = Shop::on_sqlite().await;
    let save = async |file_mib, types: &[&str]| {
        let file_types = types.iter().map(|line| (*line).to_owned()).collect();
        let settings = Settings { file_mib, file_types, ..Settings::default() };
        let change = touchpoint_configs::Change { settings, ..touchpoint_config("touch_1_2", Channel::Chat) };
        change!(shop, touchpoint_configs::save(&shop.domain, change))
    };
    for (mib, types, cause) in [
        (0, "", "1 to 25 MiB"),
        (26, "", "1 to 25 MiB"),
        (1, "image/png", "no ending"),
        (1, "*.*", "no ending"),
    ] {
        assert!(save(Some(mib), &[types]).await.unwrap_err().to_string().contains(cause), "{mib} {types}");
    }
    let rules = save(Some(1), &["*.PDF, .jpg;png", " tar.gz pdf"]).await.unwrap().settings.file_rules();
    assert_eq!(rules.types, ["pdf", "jpg", "png", "tar.gz", "jpeg"]);
    for (name, size, cause) in [
        ("Scan.PDF ", 1 << 20, ""),
        ("a.tar.gz", 1, ""),
        ("a.pdf", (1 << 20) + 1, "the limit is 1048576"),
        ("a.pdf.exe", 1, "send one of pdf, jpg"),
        ("a\u{202e}fdp.exe", 1, "send one of"),
        ("pdf", 1, "send one of"),
        ("a.pdf", 0, "empty"),
    ] {
        let refusal =
            Upload::of(&shop.store, &rules, name, &bytes(size)).await.err().map(|error| error.to_string());
        assert!(
            refusal.as_ref().map_or(cause.is_empty(), |text| !cause.is_empty() && text.contains(cause)),
            "{name}: {refusal:?}"
        );
    }
}
