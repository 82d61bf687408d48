using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>What people type beside an act: comments, reasons and notes. Each may be as long as a long text of a form.</summary>
public static class Remarks
{
    /// <summary>In characters.</summary>
    public const int MaxLength = FieldConversion.LongTextLength;

    private static readonly Text TooLongSentence = new(
        $"Dài quá {MaxLength.ToString("#,0", Vietnamese.Culture)} ký tự. Đề nghị viết gọn lại.",
        FormattableString.Invariant($"Use {Numbers.Format(MaxLength).En} characters or fewer.")
    );

    /// <summary><see cref="Refusal.ReasonMissing"/>, shown at the field "reason".</summary>
    public static Refusal NoReason =>
        Refusal.ForField("reason", Refusal.ReasonMissing.Code, Refusal.ReasonMissing.Sentence);

    /// <summary>Refuses a required reason that is too long or blank.</summary>
    public static Refusal? CheckReason(string? reason) =>
        TooLong(reason) ?? (string.IsNullOrWhiteSpace(reason) ? NoReason : null);

    /// <summary>Refuses a text that is too long, at its field. Null: it fits, or there is none.</summary>
    public static Refusal? TooLong(string? text, string field = "reason") =>
        text?.Length > MaxLength ? Refusal.ForField(field, "too-long", TooLongSentence) : null;

    /// <summary>Checks the length of a command's texts. A required reason is checked elsewhere, where it is required.</summary>
    internal static Refusal? TooLongIn(Command command) =>
        command switch
        {
            AddComment comment => TooLong(comment.Text, "text"),
            AskColleague ask => TooLong(ask.Text, "text"),
            AnswerQuestion answer => TooLong(answer.Text, "text"),
            CompleteWorkItem done => TooLong(done.Comment, "comment") ?? TooLongIn(done.Dossier.Values),
            TickDossier tick => TooLongIn([tick.Tick]),
            TickPapers papers => TooLongIn(papers.Lines.Values),
            CorrectPaper correct => TooLong(correct.Wrong, "wrong")
                ?? TooLong(correct.Right, "right")
                ?? TooLong(correct.Reason),
            AnswerInWriting answer => TooLong(answer.Remark, "remark"),
            AnswerCorrection answer => TooLong(answer.Reason),
            ChangeCampaign change => TooLong(change.Reason),
            CloseInBulk close => TooLong(close.Note, "note"),
            Discard discard => TooLong(discard.Reason),
            PutOff put => TooLong(put.Reason),
            TakeOffScan scan => TooLong(scan.Reason),
            _ => null,
        };

    internal static Refusal? TooLongIn(RegisterAct act) =>
        act switch
        {
            EditMember edit => TooLong(edit.Reason),
            AmendMember amend => TooLong(amend.Reason),
            RemoveMember remove => TooLong(remove.Reason),
            EditOrganisation edit => TooLong(edit.Reason),
            RestoreOrganisation restore => TooLong(restore.Reason),
            _ => null,
        };

    private static Refusal? TooLongIn(IEnumerable<DossierTick> ticks) =>
        ticks.Select(tick => TooLong(tick.KeptAt, "dossier")).FirstOrDefault(refusal => refusal is not null);
}
