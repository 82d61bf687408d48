using Procedures.Api.Application.Access;
using Procedures.Api.Application.Reports.Leading;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;

namespace Procedures.Api.Host.Demo;

/// <summary>
/// Creates the events outside cases in the last days before the demo starts: an absence, and a follow-up with its
/// answer.
/// </summary>
internal sealed class DemoEvents(
    ReferenceDataCache referenceData,
    DemoActor actor,
    UserCommands users,
    FollowUpCommands followUps,
    FollowUpStore followUpStore
)
{
    // in working days before the demo's first day
    private const int AbsenceDaysAgo = 5;
    private const int FollowUpDaysAgo = 2;

    public const string FollowUpMessage = "Hồ sơ kết nạp đã quá hạn lấy ý kiến. Đề nghị đồng chí cho biết ngày xong.";
    public const string FollowUpAnswer = "Công đoàn phân xưởng bận vụ chè cuối năm, tuần sau mới họp được.";

    public async Task CreateDueAsync(int daysLeft, DateOnly firstDay)
    {
        if (daysLeft <= AbsenceDaysAgo)
            await RecordAbsenceAsync(firstDay);
        if (daysLeft <= FollowUpDaysAgo)
            await FollowUpOrAnswerAsync(firstDay);
    }

    /// <summary>Records that a sister cell's secretary is away on the first day. The main cell's secretary is the substitute.</summary>
    private async Task RecordAbsenceAsync(DateOnly firstDay)
    {
        var directory = referenceData.Current.Directory;
        PersonId HolderAt(OrganisationId cell) =>
            directory.Holders(Roles.CellSecretary, cell, firstDay.AddDays(-AbsenceDaysAgo)).First().Person;
        var absentee = HolderAt(DemoAdmission.SisterCell);
        if (!directory.AbsencesOf(absentee).IsEmpty)
            return;
        var note = new NoteAbsence(
            absentee,
            firstDay.AddDays(-3),
            firstDay.AddDays(11),
            HolderAt(DemoProvince.MainCell)
        );
        var result = await users.DoAsync(ActingUser.From(actor.Viewer(absentee)), note);
        actor.LogIfRefused(result.Refusal, "The absence");
    }

    /// <summary>The province's secretary follows up an overdue admission. Its assignee answers the next day.</summary>
    private async Task FollowUpOrAnswerAsync(DateOnly firstDay)
    {
        var assignee = actor.Holder(Roles.CellSecretary, DemoProvince.DelegatedCell);
        if (await followUpStore.OpenAsync(assignee.Person) is [var open, ..])
        {
            actor.LogIfRefused(
                await followUps.AnswerAsync(assignee, open.Day, FollowUpAnswer, $"{firstDay.AddDays(4):O}"),
                "The answer"
            );
            return;
        }
        var leader = actor.Holder(Roles.CommitteeSecretary, DemoProvince.Province);
        var request = new FollowUpRequest(
            new(DemoProvince.DelegatedCell),
            [assignee.Person],
            FollowUpReply.NewDay,
            FollowUpMessage
        );
        actor.LogIfRefused((await followUps.FollowUpAsync(leader, request)).Refusal, "The follow-up");
    }
}
