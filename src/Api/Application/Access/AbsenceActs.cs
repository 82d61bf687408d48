using Procedures.Api.Storage.Cases.Running;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

public sealed record NoteAbsence(PersonId Person, DateOnly From, DateOnly To, PersonId? Substitute) : UserAct(Person)
{
    private const int MaxYears = 2;

    public override string Name => UserAudit.AbsenceNoted.Code;
    public override bool IsOwn => true;

    internal override async ValueTask<Refusal?> DecideAsync(UserActContext context)
    {
        if (!IsValidDate(From))
            return InvalidDate("from");
        if (!IsValidDate(To))
            return InvalidDate("to");
        if (To < From)
            return Refusal.Invalid(
                "to",
                "Ngày cuối không được ở trước ngày đầu.",
                "The end date cannot be before the start date."
            );
        if (To < context.Today)
            return Refusal.Invalid(
                "to",
                "Lần vắng mặt này đã qua, không cần ghi.",
                "This absence is in the past, so you do not need to record it."
            );
        if (To > From.AddYears(MaxYears))
            return Refusal.Invalid(
                "to",
                $"Mỗi lần vắng mặt nhiều nhất {MaxYears} năm.",
                $"An absence cannot be longer than {MaxYears} years."
            );
        if (context.Directory.AbsencesOf(Person).FirstOrDefault(Overlaps) is { } other)
            return Refusal.Invalid(
                "from",
                $"Trùng với lần vắng mặt từ {other.From.Print()} đến {other.To.Print()}.",
                $"These dates overlap with the absence from {other.From.Print()} to {other.To.Print()}."
            );
        string? substituteName = null;
        if (Substitute is { } substitute)
        {
            if (substitute == Person)
                return Refusal.Invalid(
                    "substitute",
                    "Người làm thay phải là người khác.",
                    "The substitute must be somebody else."
                );
            if (await context.Changes.AccountAsync(substitute) is not { Enabled: true } account)
                return Refusal.Invalid(
                    "substitute",
                    "Người này chưa có tài khoản đang mở. Đề nghị chọn người khác.",
                    "This person has no active account. Choose someone else."
                );
            substituteName = account.Name;
            if (context.Directory.AbsencesOf(substitute).Any(Overlaps))
                context.Warn(
                    $"Đồng chí {substituteName} cũng vắng mặt trong thời gian này.",
                    $"{substituteName} is also away during this period."
                );
        }
        else
        {
            context.Warn(
                "Không có người làm thay: việc chuyển cho cấp phó, hoặc theo thứ tự của chức danh.",
                "Without a substitute, tasks go to the deputy or to the next person in line for the post."
            );
        }
        context.WarnIfInPast(From);
        var claimedTaskCount = await context.Changes.CountClaimedAsync(Person, context.By.Person);
        if (claimedTaskCount > 0)
            context.Warn(
                $"Đang giữ {claimedTaskCount} việc đã nhận; những việc ấy không chuyển. Đề nghị trả lại trước khi vắng.",
                $"{Plural.Format(claimedTaskCount, "claimed task")} will not be transferred. Release claimed tasks before "
                    + "the absence starts."
            );
        int[]? substitutePosts = Substitute is { } named
            ? [.. context.Directory.PostsOf(named, context.Today).Select(post => post.Id)]
            : null;
        var absence = new Absence(Person, From, To, Substitute, substituteName) { SubstitutePosts = substitutePosts };
        if (context.Directory.HasLostSubstitute(absence, To))
            context.Warn(
                $"Đồng chí {substituteName} thôi giữ chức danh trước ngày {To.Print()}, và từ đó cũng thôi làm thay.",
                $"{substituteName}'s post ends before {To.Print()}, and so does the cover."
            );
        context.Changes.Add(absence);
        context.Entry = new(First: From, Last: To, Other: substituteName);
        return null;
    }

    private bool Overlaps(Absence absence) => absence.From <= To && From <= absence.To;
}

/// <param name="To">the new last day; a day before the first day cancels the absence</param>
public sealed record EndAbsence(PersonId Person, DateOnly From, DateOnly To) : UserAct(Person)
{
    public override string Name => UserAudit.AbsenceEnded.Code;
    public override bool IsOwn => true;

    internal override ValueTask<Refusal?> DecideAsync(UserActContext context)
    {
        if (context.Directory.AbsencesOf(Person).FirstOrDefault(candidate => candidate.From == From) is not { } absence)
            return new(Refusals.NotFound);
        if (absence.To < context.Today)
            return new(new Refusal("already-ended", "Lần vắng mặt này đã qua.", "This absence has already ended."));
        if (To == default)
            return new(InvalidDate("to"));
        if (To > absence.To)
            return new(
                Refusal.Invalid(
                    "to",
                    $"Lần vắng mặt này đến {absence.To.Print()}; muốn dài hơn, đề nghị ghi thêm một lần.",
                    $"This absence ends on {absence.To.Print()}. To extend it, add another absence."
                )
            );
        context.Changes.End(absence, To);
        context.Entry = new(First: From, Last: To);
        return default;
    }
}
