//! Uses the whole retry state machine. Each call is wrapped in a separate function, so that all
//! code outside `main` can be attributed to the engine.
#![no_std]
#![no_main]
use core::hint::black_box;
use derrno::retry::{Request, Step, ThrottleState, Verification};
use derrno::{Situation, Verdict};

#[inline(never)]
fn new(now: u32, timeout: u32, situation: Situation) -> Request {
    Request::new(now, timeout, situation)
}

#[inline(never)]
fn poll(request: &mut Request, throttle: &mut ThrottleState, now: u32) -> Step {
    request.poll(throttle, now)
}

#[inline(never)]
fn report(
    request: &mut Request,
    throttle: &mut ThrottleState,
    verdict: Verdict,
    ms: u32,
    now: u32,
    random: u32,
) {
    request.report(throttle, verdict, ms, now, random);
}

#[inline(never)]
fn cancel(request: &mut Request, throttle: &mut ThrottleState) {
    request.cancel(throttle);
}

#[inline(never)]
fn report_verification(request: &mut Request, verification: Verification, now: u32, random: u32) {
    request.report_verification(verification, now, random);
}

derrno_firmware::measured!(|native| {
    // Prevent the optimizer from seeing the arguments or the state kept between calls.
    let any = || black_box(native as u32);
    let mut throttle = black_box(ThrottleState::new());
    let mut request = new(any(), any(), Situation::from_bits(any() as u8));
    black_box((&mut request, &mut throttle));
    black_box(poll(&mut request, &mut throttle, any()));
    report(
        &mut request,
        &mut throttle,
        Verdict::from_bits(any()),
        any(),
        any(),
        any(),
    );
    black_box((&mut request, &mut throttle));
    cancel(&mut request, &mut throttle);
    report_verification(&mut request, black_box(Verification::Unknown), any(), any());
    black_box((&mut request, &mut throttle));
    request.outcome() as u32
});
