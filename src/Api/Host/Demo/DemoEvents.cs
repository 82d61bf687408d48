using Procedures.Api.Application.Access;
using Procedures.Api.Application.Leading;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Leading;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;

namespace Procedures.Api.Host.Demo;

/// <summary>Creates the events outside cases in the last days before the demo starts: an absence, and an urging with its answer.</summary>
internal sealed class DemoEvents(
    ReferenceDataCache referenceData,
    DemoHand hand,
    UserCommands users,
    UrgingCommands urging,
    UrgingStore urgings
)
{
    // in working days before the demo's first day
    private const int AbsenceNoted = 5;
    private const int Urged = 2;

    public const string UrgingMessage = "Hồ sơ kết nạp đã quá hạn lấy ý kiến. Đề nghị đồng chí cho biết ngày xong.";
    public const string UrgingAnswer = "Công đoàn phân xưởng bận vụ chè cuối năm, tuần sau mới họp được.";

    public async Task HappenAsync(int before, DateOnly first)
    {
        if (before <= AbsenceNoted)
            await NoteAbsenceAsync(first);
        if (before <= Urged)
            await UrgeOrAnswerAsync(first);
    }

    /// <summary>Records that a sister cell's secretary is away on the first day. The main cell's secretary is the substitute.</summary>
    private async Task NoteAbsenceAsync(DateOnly first)
    {
        var directory = referenceData.Current.Directory;
        PersonId HolderAt(OrganisationId cell) =>
            directory.Holders(Roles.CellSecretary, cell, first.AddDays(-AbsenceNoted)).First().Person;
        var away = HolderAt(DemoCase.SisterCell);
        if (!directory.AbsencesOf(away).IsEmpty)
            return;
        var note = new NoteAbsence(away, first.AddDays(-3), first.AddDays(11), HolderAt(DemoProvince.MainCell));
        var noted = await users.DoAsync(ActingUser.Of(hand.Viewer(away)), note);
        hand.Report(noted.Refusal, "The absence");
    }

    /// <summary>The province's secretary urges the holder of the latest admission. He answers on the next day.</summary>
    private async Task UrgeOrAnswerAsync(DateOnly first)
    {
        var holder = hand.Holder(Roles.CellSecretary, DemoProvince.DelegatedCell);
        if (await urgings.OpenAsync(holder.Person) is [var open, ..])
        {
            hand.Report(
                await urging.AnswerAsync(holder, open.Day, UrgingAnswer, $"{first.AddDays(4):O}"),
                "The answer"
            );
            return;
        }
        var leader = hand.Holder(Roles.CommitteeSecretary, DemoProvince.Province);
        var request = new UrgingRequest(
            new(DemoProvince.DelegatedCell),
            [holder.Person],
            UrgingAsks.NewDay,
            UrgingMessage
        );
        hand.Report((await urging.UrgeAsync(leader, request)).Refusal, "The urging");
    }
}
