using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Tests.Meetings.Campaigns;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reminders.Chat;

/// <summary>
/// The demo on 26/01/2026. Names, titles, remarks and results carry a mark, and cases about people wait for the main
/// cell's February meeting, which is convened.
/// </summary>
public sealed class MarkedOffice : AHost
{
    public const string Mark = "Nộibộ",
        Leader = "bithu.tinh";

    public static readonly DateOnly Today = new(2026, 1, 26);

    private Task? preparing;

    /// <summary>The mark, and the names of the main cell's members.</summary>
    public string[] Marks { get; private set; } = [];
    public string Meeting { get; private set; } = "";
    public CaseId Campaign { get; private set; }

    /// <summary>An admission that the cell has voted on and passed up.</summary>
    public CaseId DecidedInCell { get; private set; }

    internal Preparation Prepare => new(Factory.Services);

    public Task PrepareAsync() => preparing ??= FillAsync();

    /// <summary>Asks the standing committee in writing about a member. Whoever asks has already disagreed.</summary>
    internal async Task<(WorkItemKey Vote, string Holder)> AskInWritingAsync()
    {
        var procedure = new VoteProcedure("praise");
        var vote = await OpenCommitteeVoteAsync(procedure);
        var holder = Prepare.Holder(procedure.Holder, DemoProvince.MainCommittee);
        var user = UserWith(procedure.Holder, DemoProvince.MainCommittee.Value);
        var item = await this.GetAsync(user, $"/api/work-items/{vote}");
        var others = item.GetProperty("vote")
            .Items("counted")
            .Select(voter => voter.Id("member"))
            .Except([holder.Value])
            .ToArray();
        var data = new
        {
            chair = others[0],
            minutesTaker = holder.Value,
            secondPerson = others[1],
        };
        await this.DoAsync(user, $"/api/work-items/{vote}/written", new { data });
        await this.DoAsync(user, $"/api/work-items/{vote}/written/answer", new { answer = "disagree", remark = Mark });
        return (vote, user);
    }

    internal async Task<WorkItemKey> OpenCommitteeVoteAsync(VoteProcedure procedure)
    {
        await Prepare.PublishAsync(procedure);
        var holder = Prepare.Holder(procedure.Holder, DemoProvince.MainCommittee);
        var member = (await this.PlainMembersAsync(Cell))[0];
        return await Prepare.OpenAboutAsync(procedure.Id, holder, DemoProvince.MainCell, member);
    }

    /// <summary>Opens a case about a member, which waits for the cell's vote.</summary>
    internal async Task OpenCellVoteAsync(VoteProcedure procedure, OrganisationId cell)
    {
        var ofCell = procedure with { Body = Bodies.CellMeeting, Holder = Roles.CellSecretary };
        await this.Get<DefinitionStore>().ImportAsync(ofCell.Json.Replace("grassroots", "cell"), publish: true);
        var member = (await this.PlainMembersAsync(cell.Value))[0];
        await Prepare.OpenAboutAsync(ofCell.Id, Prepare.Holder(ofCell.Holder, cell), cell, member);
    }

    private async Task FillAsync()
    {
        var members = await this.GetAsync(Secretary, $"/api/members?organisation={Cell}");
        Marks = [Mark, .. members.Items().Select(member => member.Text("name"))];
        await this.MoveClockAsync($"{Today:O}");
        await OpenCasesAsync();
        await LaunchAsync();
        Meeting = await this.MeetingAsync(Cell, "2/2026");
        var invitation = new
        {
            plannedOn = "2026-02-03",
            time = "19 giờ 30",
            place = "Nhà văn hóa thôn",
            agenda = (string?)null,
            guests = $"Khách {Mark}",
            invitedElsewhere = false,
        };
        await this.SendAsync(Meeting, invitation, $"{Today:O}").JsonAsync();
    }

    private async Task OpenCasesAsync()
    {
        await AdmissionAtAsync("cell-vote", $"Lê Văn {Mark}");
        DecidedInCell = await AdmissionAtAsync("decision-vote", $"Hà Thị {Mark}");

        var propagandist = Prepare.Holder(Roles.PropagandaOfficer, DemoProvince.MainCommittee);
        var circular = await Prepare.OpenAsync("dissemination", propagandist, DemoProvince.MainCommittee);
        await Prepare.CompleteNextAsync(circular.Case, new { about = $"Nghị quyết {Mark}", secret = false });
        await Prepare.CompleteNextAsync(circular.Case, new { rural = $"Tóm tắt {Mark}" });
    }

    private async Task<CaseId> AdmissionAtAsync(string step, string name)
    {
        var secretary = Prepare.Holder(Roles.CellSecretary, DemoProvince.MainCell);
        var applicant = new SubjectRequest(Subject.Applicant, null, name, "1998-05-17");
        var admission = await Prepare.OpenAsync("admission", secretary, DemoProvince.MainCell, applicant);
        return (await Prepare.AdvanceToAsync(admission.Case, step)).Case;
    }

    private async Task LaunchAsync()
    {
        await this.Get<DefinitionStore>().ImportAsync(CampaignProcedures.CongressJson(), publish: true);
        await this.Get<DefinitionStore>().ImportAsync(CampaignProcedures.CampaignJson(), publish: true);
        var officer = Prepare.Holder(Roles.ProvincialOrganisationOfficer, DemoProvince.Province);
        Campaign = (await Prepare.OpenAsync(CampaignProcedures.Campaign, officer, DemoProvince.Province)).Case;
        var plan = new
        {
            name = $"Đợt {Mark}",
            termName = "2026–2031",
            scheduledBy = "2026-03-02",
            heldBy = "2026-06-30",
            closedBy = "2026-08-31",
        };
        await Prepare.CompleteNextAsync(Campaign, plan);
        await Prepare.CompleteNextAsync(Campaign);
        await this.Get<CampaignLauncher>().RunAsync();
    }
}
