//! A list of what-if questions, asked one at a time: a state machine without I/O.

use std::borrow::Cow;
use std::collections::BTreeMap;

use super::super::preview::PreviewStep;
use super::reasons::pending_changes;
use super::{Answer, AnswerClaims, AnswerMethod, Assessment, Question};
use crate::forecast::returns::ReturnAnswer;
use crate::model::claim::Verdict;
use crate::model::tools::drbd::openers::Openers;
use crate::model::{CibVersion, NodeName, NodeState, PreviewOutput, Skeleton, Text};
use crate::observe::skeleton_of;
use crate::situation::Situation;

/// A question and its answer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MatrixRow {
    /// The question.
    pub question: Question,
    /// The answer; `None`: not asked yet.
    pub answer: Option<Answer>,
}

impl MatrixRow {
    fn take(&mut self, assessment: Assessment, all: &mut BTreeMap<Question, AnswerClaims>) {
        self.answer = Some(assessment.answer);
        all.insert(self.question.clone(), assessment.claims);
    }
}

/// The pending question.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum PendingQuestion {
    /// The initial query: the changes that the cluster is about to make anyway, and the configuration.
    Baseline,
    /// The question of a row.
    Row(usize),
}

/// Questions and answers. At most one question is pending at a time, to keep the load on the cluster low.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Matrix {
    rows: Vec<MatrixRow>,
    claims: BTreeMap<Question, AnswerClaims>,
    pending: Option<PendingQuestion>,
    /// The answer about a reboot that still lacks the return of its node.
    held: Option<Box<Assessment>>,
    skeleton: Option<Skeleton>,
    /// The changes that the cluster is about to make anyway.
    busy: Vec<String>,
    revision: Option<CibVersion>,
    /// Whether the configuration changed between questions.
    config_changed: bool,
    cancelled: bool,
    /// What keeps the DRBD devices open.
    pub openers: Openers,
}

impl Matrix {
    /// A list with these questions.
    pub fn new(questions: Vec<Question>) -> Self {
        Self {
            rows: questions.into_iter().map(|question| MatrixRow { question, answer: None }).collect(),
            claims: BTreeMap::new(),
            pending: None,
            held: None,
            skeleton: None,
            busy: Vec::new(),
            revision: None,
            config_changed: false,
            cancelled: false,
            openers: Openers::new(),
        }
    }

    /// The next input for the preview program; `None`: a question is pending, or all are answered.
    ///
    /// Questions that need no simulation are answered here.
    pub fn next(&mut self, situation: Situation<'_>) -> Option<Vec<PreviewStep>> {
        if self.pending.is_some() || self.cancelled {
            return None;
        }
        let needs_baseline = self.rows.iter().any(|row| !matches!(row.question, Question::LinkDown(_)));
        let skeleton = match &self.skeleton {
            Some(skeleton) => skeleton,
            None if needs_baseline => {
                self.pending = Some(PendingQuestion::Baseline);
                return Some(vec![PreviewStep::Plan(Vec::new())]);
            }
            None => &Skeleton::default(),
        };
        for (at, row) in self.rows.iter_mut().enumerate().filter(|(_, row)| row.answer.is_none()) {
            match row.question.method(situation, skeleton) {
                AnswerMethod::Known(answer) => row.take(*answer, &mut self.claims),
                AnswerMethod::Simulated(items) => {
                    self.pending = Some(PendingQuestion::Row(at));
                    return Some(items);
                }
            }
        }
        None
    }

    /// Takes the answer of the preview program to the pending question.
    pub fn answered(&mut self, previewed: PreviewOutput, situation: Situation<'_>) {
        let Some(pending) = self.pending.take() else { return };
        if let (Some(before), Some(now)) = (self.revision, previewed.revision) {
            self.config_changed |= before.epochs() != now.epochs();
        }
        self.revision = self.revision.or(previewed.revision);
        match pending {
            PendingQuestion::Baseline => {
                if let (Some(why), None) = (&previewed.failed, previewed.simulations.first()) {
                    self.give_up(&why.clone(), situation);
                    return;
                }
                self.busy = previewed.simulations.first().map_or_default(pending_changes);
                self.skeleton = Some(previewed.skeleton);
            }
            PendingQuestion::Row(at) => {
                // The first question can be answered before the initial query.
                let skeleton = self.skeleton.as_ref().unwrap_or(&previewed.skeleton);
                if let Some(row) = self.rows.get_mut(at) {
                    let assessment = super::build_answer(&row.question, &previewed, skeleton, &self.openers, situation);
                    row.take(assessment, &mut self.claims);
                }
            }
        }
    }

    /// Holds the yes to the reboot of an online member back until [`Self::return_answered`]; `false`: there is none.
    pub fn await_return(&mut self, node: &NodeName, situation: Situation<'_>) -> bool {
        let question = Question::Reboot(node.clone());
        let returns = situation.is_member(node) && situation.state(node) == Some(NodeState::Online);
        let row = self.rows.iter_mut().rfind(|row| returns && row.question == question && row.answer.is_some());
        let Some(answer) = row.and_then(|row| row.answer.take_if(|answer| answer.outlook < Verdict::Unknown)) else {
            return false;
        };
        let claims = self.claims.remove(&question).unwrap_or_else(|| AnswerClaims::none(&question));
        self.held = Some(Box::new(Assessment { answer, claims }));
        true
    }

    pub fn return_answered(&mut self, answer: &ReturnAnswer, situation: Situation<'_>) {
        let Some(held) = self.held.take() else { return };
        if let Some(row) = self.rows.iter_mut().find(|row| row.question == held.answer.question && row.answer.is_none())
        {
            row.take(held.with(super::reboot::of_return(answer, situation)), &mut self.claims);
        }
    }

    /// The input for the first question while the initial query is pending, by the configuration that the session has read.
    pub fn first_input(&self, situation: Situation<'_>) -> Option<Vec<PreviewStep>> {
        let first = self.rows.first().filter(|_| self.pending == Some(PendingQuestion::Baseline))?;
        let document = situation.cluster.current_cib().and_then(Result::ok);
        let skeleton = document.map_or_default(|document| skeleton_of(document.configuration()));
        match first.question.method(situation, &skeleton) {
            AnswerMethod::Simulated(steps) => Some(steps),
            AnswerMethod::Known(_) => None,
        }
    }

    /// Takes the answer to [`Self::first_input`]. If the simulated configuration needs another input, the question stays open.
    pub fn first_answered(&mut self, input: Vec<PreviewStep>, previewed: PreviewOutput, situation: Situation<'_>) {
        let needed = self.rows.first().map(|row| row.question.method(situation, &previewed.skeleton));
        if previewed.failed.is_none() && needed != Some(AnswerMethod::Simulated(input)) {
            return;
        }
        let pending = self.pending.replace(PendingQuestion::Row(0));
        self.answered(previewed, situation);
        self.pending = pending;
    }

    /// Whether an open question needs a node.
    pub fn needs_a_node(&self) -> bool {
        let mut open = self.rows.iter().filter(|row| row.answer.is_none());
        open.any(|row| !matches!(row.question, Question::LinkDown(_)))
    }

    /// Answers all open questions with unknown, for this reason.
    pub fn give_up(&mut self, why: &Text, situation: Situation<'_>) {
        self.pending = None;
        self.skeleton.get_or_insert_default();
        for row in self.rows.iter_mut().filter(|row| row.answer.is_none()) {
            let assessment = match &row.question {
                // Needs no node.
                Question::LinkDown(number) => super::links::answer(*number, situation),
                question => Assessment::unknown(question.clone(), situation, why),
            };
            row.take(assessment, &mut self.claims);
        }
    }

    /// Asks no further questions. The pending one is still answered.
    pub fn cancel(&mut self) {
        self.cancelled = !self.rows.iter().all(|row| row.answer.is_some());
    }

    /// Whether it was cancelled before all questions were answered.
    pub fn is_cancelled(&self) -> bool {
        self.cancelled
    }

    /// Whether no question is pending, and none will follow.
    pub fn is_over(&self) -> bool {
        self.pending.is_none()
            && self.held.is_none()
            && (self.cancelled || self.rows.iter().all(|row| row.answer.is_some()))
    }

    /// The number of answers, and of questions.
    pub fn progress(&self) -> (usize, usize) {
        (self.rows.iter().filter(|row| row.answer.is_some()).count(), self.rows.len())
    }

    /// The pending question; `None`: none, or the initial query.
    pub fn asking(&self) -> Option<&Question> {
        if let Some(held) = &self.held {
            return Some(&held.answer.question);
        }
        match self.pending? {
            PendingQuestion::Baseline => None,
            PendingQuestion::Row(at) => self.rows.get(at).map(|row| &row.question),
        }
    }

    pub fn answers(&self) -> impl Iterator<Item = &Answer> + Clone {
        self.rows.iter().filter_map(|row| row.answer.as_ref())
    }

    pub fn claims(&self, question: &Question) -> Cow<'_, AnswerClaims> {
        self.claims.get(question).map_or_else(|| Cow::Owned(AnswerClaims::none(question)), Cow::Borrowed)
    }

    /// The questions and answers, in order.
    pub fn rows(&self) -> &[MatrixRow] {
        &self.rows
    }

    /// The changes that the cluster is about to make anyway: the answers may be outdated soon. Empty: the cluster is idle.
    pub fn busy(&self) -> &[String] {
        &self.busy
    }

    /// The version of the CIB at the first question; `None`: unknown.
    pub fn revision(&self) -> Option<CibVersion> {
        self.revision
    }

    /// Whether the configuration changed between questions: the answers then belong to different configurations.
    pub fn has_moved(&self) -> bool {
        self.config_changed
    }

    /// The worst of the answers. An open question counts as unknown.
    pub fn outlook(&self) -> Verdict {
        let outlooks =
            self.rows.iter().map(|row| row.answer.as_ref().map_or(Verdict::Unknown, |answer| answer.outlook));
        outlooks.max().unwrap_or(Verdict::Unknown)
    }
}
