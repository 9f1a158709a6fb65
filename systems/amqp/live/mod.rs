//! RabbitMQ, using librabbitmq and raw frames.

use std::process::Command;

use derrno_tests::workspace::{self, scratch, unpacked};

use crate::harness::{Server, assert_output, free_port, is_listening, programs};

#[test]
fn rabbitmq_errors_and_effects_match_the_table() {
    programs("amqp/client.c", "amqp", &["-lrabbitmq"])
        .into_iter()
        .for_each(|client| scenario(Command::new(client)));
}

fn scenario(mut client: Command) {
    let home = scratch("live-amqp");
    let [port, peers, names] = [(); 3].map(|()| free_port());
    let at = |command: &str| {
        let mut command = workspace::server(command);
        command.env("ERL_ROOTDIR", unpacked("usr/lib/erlang"));
        command
            .env("HOME", &home)
            .env("ERL_EPMD_ADDRESS", "127.0.0.1")
            .env("ERL_EPMD_PORT", names.to_string());
        command
    };
    // Otherwise the server would start epmd itself and leave it running.
    let _names = Server::start(&mut at("usr/bin/epmd"), &home.join("names"), || {
        is_listening(names)
    });
    let mut server = at("usr/lib/rabbitmq/bin/rabbitmq-server");
    server.env("RUNNING_UNDER_SYSTEMD", "1"); // makes the script exec the server, so the PID stays the same
    server.env("RABBITMQ_NODENAME", format!("derrno-{port}@localhost"));
    server
        .env("RABBITMQ_NODE_IP_ADDRESS", "127.0.0.1")
        .env("RABBITMQ_NODE_PORT", port.to_string());
    server
        .env("RABBITMQ_DIST_PORT", peers.to_string())
        .env("RABBITMQ_LOGS", "-");
    server.env("RABBITMQ_ENABLED_PLUGINS_FILE", home.join("plugins"));
    server
        .env("RABBITMQ_MNESIA_BASE", &home)
        .env("RABBITMQ_LOG_BASE", &home);
    let limits = "-rabbit max_message_size 1000 -rabbit consumer_timeout 1000 -rabbit channel_tick_interval 100";
    // Erlang's schedulers otherwise spin, which makes the server very slow on a busy machine.
    let schedulers = "+S 1 +stbt u +sbwt none +sbwtdcpu none +sbwtdio none";
    server.env(
        "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS",
        format!("{schedulers} {limits}"),
    );
    let server = Server::start(&mut server, &home.join("log"), || is_listening(port));
    assert_output(
        client.args([port.to_string(), server.pid().to_string()]),
        "amqp/client.txt",
    );
}
