use super::*;

/// The credentials are between `«` and `»`.
const LINES: &[&str] = &[
    "dial postgres://app:«hunter2»@db:5432/shop failed",
    "nats://a:«p@ss»@h1:4222,nats://b:«x»@h2:4222",
    "amqp://app:«a/b?c»@mq/vhost",
    "redis://:«s3cret»@cache nats://«s3cr3t»@h",
    r#"{"url":"mysql:\/\/root:«pw»@db\/x"}"#,
    "open root:«pw»@tcp(db:3306)/shop",
    "jdbc:mysql://db/x?user=a&password=«a&b»&ssl=true",
    "Server=db;Pwd=«xy»;Database=a",
    "PGPASSWORD=«é1» psql --password «two» --verbose",
    "ssl.key.password = «changeit»",
    r#"{"password":"«a \" b»","api_key": "«k»","user":"app"}"#,
    r#"{"msg":"{\"client_secret\":\"«abc»\",\"n\":1}"}"#,
    "{'token': '«abc»'} password: «plain»",
    "Authorization: Bearer «abc» x",
    "authorization: Basic «dXNlcjpwYXNz»",
    "sent bearer «Ab3dEf9h»",
    "X-Api-Key: «abcdef» token: «9f8e7d»",
    "Cookie: «sid=1; theme=dark»",
    "GET /a?key=«K1»&sig=«S2» HTTP/1.1",
    "aws_secret_access_key=«wJalr/K7MDENG+bPx» id «AKIAIOSFODNN7EXAMPLE»",
    "got «eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.c2ln», expired",
    "CREATE USER a IDENTIFIED BY '«x y»'; ALTER ROLE b PASSWORD '«z»'",
    "<password>«x»</password>",
    r"-----BEGIN RSA PRIVATE KEY-----«\nMIIE\n»-----END RSA PRIVATE KEY-----",
    "«MIIEvQIBADANBgkqhkiG9w0BAQEFAASCBKcwggSjAgEAAoIBAQC7VJTUt9Us8cKj»",
    "map[Authorization:[Bearer «abc123XYZ»]]",
    r#"{"Authorization":["«Basic dXNlcg==»"],"X-Api-Key":["«k12345»"]}"#,
    r#"Config { password: Some(Secret("«hunter2»")), token: None }"#,
    r"a\n«AKIAIOSFODNN7EXAMPLE» password\u003d«hunter»",
    "login with secret: «swordfish» failed, bearer «opensesame» too",
    "postgres://app:«1234/abc»@db/shop https://app:«99/x»@api mysql://a:«/x»@h amqp://a:«p@s/s»@h/v",
    "redis://a:«1?b»@h nats://a:«x?y=z»@h",
    "password=«{noop}x1» password=«{bcrypt}$2a$10$x» failed",
    "UID=a;PWD={«a}}b»};x=y",
    "token=Bearer «x1» X-Auth: Basic «x2» Authorization: Bearer  «x3» Authorization: «Key x4»",
    r#"["mysql","-p«x1»"] ["redis-cli", "-a", "«x2»"]"#,
    "curl -uapp:«x1» h; curl -u 1001:«x2» h",
    "jdbc:postgresql://db:5432/x?user=a@b&password=«x» jdbc:oracle:thin:scott/«tiger»@db:1521/x",
    "jdbc:sqlserver://db:1433;user=sa;password={«a; b»};encrypt=true",
    r"host=db password='«a \' b»' sslpassword = «c» dbname=x",
    "ALTER ROLE a PASSWORD '«it''s»'; CREATE USER b IDENTIFIED WITH caching_sha2_password BY '«x»'",
    "seed «SOAGYCSCHJ3EEFNOUCYTWBGQYJUZ2GBYMTW5LHAOZCQKNMVXEVAVSLRW3Y.»",
    "«SUACSSL3UAHUDXKFSNVUZRF5UHPMWZ6BFDTJ7M6USDXIEDNPPQYYYCU3VY»",
    r#"CONNECT {"jwt":"«a.b»","sig":"«c»","auth_token":"«d»","pass":"«e»","name":"app"}"#,
    "FAUNA_KEY=«abc» with «fnEAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA» secret: '«x»'",
    "addauth digest ann:«pw» -Dzookeeper.DigestAuthenticationProvider.superDigest=super:«g9oN/2=»",
    r#"addAuthInfo("digest", "ann:«pw»") auth_data=[('digest', 'bob:«pw»')]"#,
    r#"DigestLoginModule required username="a" password="«b»" user_ann="«c d»";"#,
    r#"    user_super="«adminsecret»";"#,
    "aws configure set aws_secret_access_key «wJalr7/K7MDENG» X-Amz-Security-Token=«IQoJ%2F»&a=b",
    "<name>fs.s3a.secret.key</name><value>«abc»</value> s3.secret-key: «abc»",
    r#"{"name":"DB_PASSWORD","value":"«x»"} {Name:API_TOKEN,Value:«y»,"#,
    "mysql -u root -p«hunter» shop; redis-cli -h a -a «b» ping; mosquitto_pub -P '«c d»'",
    "curl -u ann:«pw» https://a; keytool -storepass «x» -list; nats --token «y» pub",
    r#"args: ["--password", "«x»", "-v"] ['--secret','«y»']"#,
    r#"setPassword("«x»") password -> «y» password "«z»" requirepass «foobared»"#,
    "wrong password «hunter2» for ann; the token is «4f9a7c2e»",
    r#"{\\\"password\\\":\\\"«a b»\\\"} password=«a"b» c"#,
    // No credentials
    "Failed password for root; the password is expired; secret \"db-1\" not found",
    "digest: sha256:0123abcd docker run -u 1000:1000 -p 80:80 docker://registry:5000/app@sha256:0123",
    r#"user_id="7" user_agent="curl" hdfs://nn.example:8020/user/a@REALM"#,
    "ssl.key.password = [hidden] tokens=[] secret=[]",
    "Access denied for user 'a'@'h' (using password: YES)",
    "FATAL:  password authentication failed for user \"app\"",
    "failed to refresh token: context deadline exceeded",
    "get secret: etcdserver: request timed out",
    "open /etc/passwd: permission denied",
    "TTY=pts/0 ; PWD=/home/a ; USER=root",
    "http://host:8080/users/a@example.com postgres://app@db/x",
    "key=orders/7 bypass=1 max_tokens=5 password= user=a password=*** auth::Error",
    "missing bearer token (auth:SIMPLE)",
];

#[test]
fn credentials_are_masked_and_nothing_else_is() {
    for line in LINES {
        let parts = line.split(['«', '»']).enumerate();
        let expected: String = parts
            .map(|(i, part)| if i % 2 == 1 { MASK } else { part })
            .collect();
        let input = line.replace(['«', '»'], "");
        assert_eq!(
            redact(input.as_bytes(), false),
            (expected.clone(), line.matches('«').count() as u64)
        );
        assert_eq!(redact(expected.as_bytes(), false), (expected, 0));
        assert_eq!(redact(input.as_bytes(), true), (input, 0));
    }
}

#[test]
fn a_credential_is_masked_when_its_name_is_on_the_previous_line() {
    for (previous, line) in [
        ("  password:", "    «hunter»"),
        ("  api_token: >-\r", "    «abc»"),
        (r#"  "password":"#, "\t\"«a b»\","),
        ("- name: DB_PASSWORD", "  value: «hunter»"),
        (r#"  "name": "DB_PASSWORD","#, r#"  "value": "«hunter»""#),
        (
            "  <name>javax.jdo.option.ConnectionPassword</name>",
            "  <value>«hunter»</value>",
        ),
        ("<password>", "  «hunter»"),
        (r"psql --password \", "  «hunter» --token «abc»"),
        // No credentials
        ("Enter password:", "2026-11-26 00:05:35 ERROR timed out"),
        ("  password: hunter", "  user: app"),
        ("  secret:", "    secretName: db"),
        ("- name: DB_PASSWORD", "  valueFrom:"),
        (
            "java.io.IOException: invalid token",
            "\tat org.example.Client2.connect(Client2.java:7)",
        ),
    ] {
        let parts = line.split(['«', '»']).enumerate();
        let expected: String = parts
            .map(|(i, part)| if i % 2 == 1 { MASK } else { part })
            .collect();
        let buffer = format!("first\n{previous}\n{}", line.replace(['«', '»'], ""));
        let range = line_at(buffer.as_bytes(), buffer.len());
        let masked = line.matches('«').count() as u64;
        assert_eq!(
            redact_line(buffer.as_bytes(), range.clone(), false),
            (expected.replace('\t', " "), masked)
        );
        assert_eq!(redact_line(buffer.as_bytes(), range, true).1, 0);
    }
}

#[test]
fn colors_do_not_hide_a_credential() {
    assert_eq!(
        redact(b"\x1b[36mpassword\x1b[0m=x", false),
        ("password=***".to_owned(), 1)
    );
}

#[test]
fn an_excerpt_reveals_no_part_of_a_credential() {
    let line =
        "first\nopen db://app:QQQQ@h \x1b[1mpassword\x1b[0m='QQ é QQ' failed\nlast".as_bytes();
    let bounds = line_at(line, 6);
    for start in bounds.clone() {
        for end in start..=bounds.end {
            let excerpt = redact_excerpt(line, start..end, false);
            assert!(!excerpt.contains('Q'), "{start}..{end}: {excerpt}");
        }
    }
    assert_eq!(
        redact_excerpt(line, bounds.clone(), false),
        redact(&line[bounds], false).0
    );
}
