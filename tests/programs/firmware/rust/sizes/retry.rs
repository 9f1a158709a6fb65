//! Uses the whole retry state machine. Each call is wrapped in a separate function, so that all
//! code outside `main` can be attributed to the engine.
#![no_std]
#![no_main]
use core::hint::black_box;
use derrno::retry::{BudgetState, Failure, Options, Request, Step, Verification};
use derrno::{Operation, Verdict};

#[inline(never)]
fn new(options: &Options, now: u32) -> Request {
    Request::new(options, now)
}

#[inline(never)]
fn poll(request: &mut Request, budget: &mut BudgetState, now: u32) -> Step {
    request.poll(budget, now)
}

#[inline(never)]
fn report(request: &mut Request, budget: &mut BudgetState, failure: Option<&Failure>, now: u32) {
    match failure {
        Some(failure) => request.report_failure(budget, failure, now, black_box(0)),
        None => request.report_success(budget, now),
    }
}

#[inline(never)]
fn cancel(request: &mut Request) {
    request.cancel();
}

#[inline(never)]
fn report_verification(request: &mut Request, result: Result<Verification, Verdict>, now: u32) {
    request.report_verification(result, now, black_box(0));
}

derrno_firmware::measured!(|native| {
    // Prevent the optimizer from seeing the arguments or the state kept between calls.
    let any = || black_box(native as u32);
    let mut budget = black_box(BudgetState::new());
    let mut request = new(black_box(&Options::new(0, Operation::WRITE)), any());
    black_box((&mut request, &mut budget));
    black_box(poll(&mut request, &mut budget, any()));
    let failure = derrno_firmware::failure(Verdict::OK);
    report(&mut request, &mut budget, black_box(Some(&failure)), any());
    black_box((&mut request, &mut budget));
    cancel(&mut request);
    report_verification(&mut request, black_box(Err(Verdict::OK)), any());
    black_box((&mut request, &mut budget));
    request.outcome() as u32
});
