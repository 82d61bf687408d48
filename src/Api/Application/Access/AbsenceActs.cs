using Procedures.Api.Storage.Running;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

public sealed record NoteAbsence(PersonId Person, DateOnly From, DateOnly To, PersonId? Substitute) : UserAct(Person)
{
    private const int MostYears = 2;

    public override string Name => UserAudit.AbsenceNoted.Code;
    public override bool IsOwn => true;

    internal override async ValueTask<Refusal?> DecideAsync(UserDesk desk)
    {
        if (From == default)
            return At("from", "Đề nghị nhập ngày, ví dụ 05/02/2026.", "Give the day, e.g. 05/02/2026.");
        if (To == default)
            return At("to", "Đề nghị nhập ngày, ví dụ 05/02/2026.", "Give the day, e.g. 05/02/2026.");
        if (To < From)
            return At("to", "Ngày cuối không được ở trước ngày đầu.", "The last day must not be before the first.");
        if (To < desk.Today)
            return At(
                "to",
                "Lần vắng mặt này đã qua, không cần ghi.",
                "This absence is over; there is no need to note it."
            );
        if (To > From.AddYears(MostYears))
            return At(
                "to",
                $"Mỗi lần vắng mặt nhiều nhất {MostYears} năm.",
                $"An absence has at most {MostYears} years."
            );
        if (
            desk.Directory.AbsencesOf(Person).FirstOrDefault(absence => absence.From <= To && From <= absence.To) is
            { } other
        )
            return At(
                "from",
                $"Trùng với lần vắng mặt từ {Written(other.From)} đến {Written(other.To)}.",
                $"It overlaps the absence from {Written(other.From)} to {Written(other.To)}."
            );
        string? substitute = null;
        if (Substitute is { } stand)
        {
            if (stand == Person)
                return At("substitute", "Người làm thay phải là người khác.", "The substitute must be somebody else.");
            if (await desk.Changes.AccountAsync(stand) is not { Enabled: true } his)
                return At(
                    "substitute",
                    "Người này chưa có tài khoản đang mở. Đề nghị chọn người khác.",
                    "This person has no enabled account. Choose somebody else."
                );
            substitute = his.Name;
            if (desk.Directory.AbsencesOf(stand).Any(absence => absence.From <= To && From <= absence.To))
                desk.Warn(
                    $"Đồng chí {substitute} cũng vắng mặt trong thời gian này.",
                    $"{substitute} is away during that time too."
                );
        }
        else
        {
            desk.Warn(
                "Không có người làm thay: việc chuyển cho cấp phó, hoặc theo thứ tự của chức danh.",
                "Without a substitute the work goes to the deputy, or along the order of the post."
            );
        }
        desk.WarnOfPast(From);
        var claimed = await desk.Changes.ClaimedAsync(Person, desk.By.Person);
        if (claimed > 0)
            desk.Warn(
                $"Đang giữ {claimed} việc đã nhận; những việc ấy không chuyển. Đề nghị trả lại trước khi vắng.",
                $"{claimed} work items that were taken stay where they are. Give them back before."
            );
        desk.Changes.Add(new Absence(Person, From, To, Substitute, substitute));
        desk.Entry = new(First: From, Last: To, Other: substitute);
        return null;
    }
}

/// <param name="To">the new last day; a day before the first day cancels the absence</param>
public sealed record EndAbsence(PersonId Person, DateOnly From, DateOnly To) : UserAct(Person)
{
    public override string Name => UserAudit.AbsenceEnded.Code;
    public override bool IsOwn => true;

    internal override ValueTask<Refusal?> DecideAsync(UserDesk desk)
    {
        if (
            desk.Directory.AbsencesOf(Person).FirstOrDefault(otherAbsence => otherAbsence.From == From)
            is not { } absence
        )
            return new(Refusals.NotFound);
        if (absence.To < desk.Today)
            return new(new Refusal("already-ended", "Lần vắng mặt này đã qua.", "This absence is over."));
        if (To == default)
            return new(At("to", "Đề nghị nhập ngày, ví dụ 05/02/2026.", "Give the day, e.g. 05/02/2026."));
        if (To > absence.To)
            return new(
                At(
                    "to",
                    $"Lần vắng mặt này đến {Written(absence.To)}; muốn dài hơn, đề nghị ghi thêm một lần.",
                    $"This absence lasts until {Written(absence.To)}; note another to make it longer."
                )
            );
        desk.Changes.End(absence, To);
        desk.Entry = new(First: From, Last: To);
        return default;
    }
}
