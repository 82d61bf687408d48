using System.Globalization;
using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Meetings.Sittings;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Rules.Regulations;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Access.Secrecy;

/// <summary>A case that waits at an unrestricted decision, with the ids that requests can use.</summary>
internal sealed record Scene(Guid Case, int Item, int Deadline)
{
    // in the office without a secret, these ids do not exist
    public int SecretItem { get; init; } = 90_001;
    public int SecretDeadline { get; init; } = 90_002;
    public int SecretToken { get; init; } = 90_003;

    /// <summary>The restricted case, or else the case with the restricted step.</summary>
    public Guid SecretCase
    {
        get => field == default ? Case : field;
        init;
    }

    public Guid CaseOf(TargetIds names) => names == TargetIds.Known ? Case : SecretCase;

    /// <summary>The key of the ordinary task or of the restricted one.</summary>
    public string KeyOf(TargetIds names) =>
        new WorkItemKey(new CaseId(CaseOf(names)), names == TargetIds.Known ? Item : SecretItem).ToString();
}

/// <param name="Scene">a separate case for each outsider, so that their actions do not interfere</param>
internal sealed record Outsider(
    string Description,
    string UserName,
    int Person,
    HttpClient Api,
    HttpClient Pages,
    Scene Scene
);

/// <summary>
/// One of two installations with the same ordinary cases. It may also have a restricted step (a head's review) or a
/// restricted case (an inspector's review of a member).
/// </summary>
internal sealed class AnOffice : IAsyncDisposable
{
    /// <summary>Occurs in all restricted input. No response to an outsider may contain it.</summary>
    public const string SecretMarker = "zq7vongtrong";
    private const string SecretText = "Kín " + SecretMarker;

    private bool hasSecretStep,
        hasSecretCase,
        isOfPersonnel;

    private sealed class QuietHost : AHost
    {
        protected override IReadOnlyDictionary<string, string?> Settings =>
            new Dictionary<string, string?> { ["Workflows"] = QuietProcedures.Folder };
    }

    public AHost Host { get; } = new QuietHost();
    public IReadOnlyList<Outsider> Outsiders { get; private set; } = [];

    /// <summary>Somebody of the cell about whom nothing is known.</summary>
    public int Somebody { get; private set; }

    /// <summary>The case whose restricted part is finished.</summary>
    public Scene Past { get; private set; } = new(default, 0, 0);

    /// <summary>A campaign over all cells.</summary>
    public string Campaign { get; private set; } = "";

    /// <summary>A commune's request to the cell, which has not answered.</summary>
    public string UnitRequest { get; private set; } = "";
    public string SecretFile { get; private set; } = Guid.CreateVersion7().ToString("N");

    /// <summary>The number of a request that a second person has approved.</summary>
    public string Request { get; private set; } = "";

    /// <summary>A saved view of the procedure with a restricted step, which every committee's secretary has pinned.</summary>
    public string SharedView { get; private set; } = "";

    /// <summary>An uploaded text that the shipped rules cite.</summary>
    public string Regulation { get; private set; } = "";

    /// <summary>From now on only the administrator sends requests, and actions on a person target this one.</summary>
    public void AimAdministratorAt(int insider)
    {
        Outsiders = [Outsiders.Single(outsider => outsider.UserName == Host.UserWith(Roles.Administrator))];
        Somebody = insider;
    }

    /// <summary>
    /// From now on only the people who did the restricted work send requests, with unconfirmed accounts.
    /// </summary>
    public async Task LockInsidersAsync()
    {
        var accounts = Host.Factory.Services.GetRequiredService<AccountStore>();
        var insiders = new List<Outsider>();
        string[] userNames =
        [
            Host.UserWith(Roles.InspectionOfficer, DemoProvince.MainCommittee.Value),
            Host.UserWith(Roles.InspectionHead, DemoProvince.MainCommittee.Value),
            Host.UserWith(Roles.OrganisationHead, DemoProvince.Commune.Value),
        ];
        foreach (var (userName, other) in userNames.Zip(Outsiders))
        {
            var account = (await accounts.FindAsync(userName))!;
            await accounts.SaveAsync(account with { Unconfirmed = new(SeenBy: null) });
            var browser = await PortalSession.SignInAsync(Host, userName);
            insiders.Add(
                new(userName, userName, account.Person.Value, await Host.AsAsync(userName), browser.Client, other.Scene)
            );
        }
        Outsiders = insiders;
    }

    /// <summary>Finishes the background work of campaigns.</summary>
    public Task SettleAsync() => Host.Factory.Services.GetRequiredService<CampaignLauncher>().RunAsync();

    /// <param name="wholeCase">what is secret is a case, not a step of one</param>
    /// <param name="personnel">the secret cases are a plan and an appointment</param>
    public static async Task<AnOffice> OpenAsync(bool withSecret, bool wholeCase = false, bool personnel = false)
    {
        var office = new AnOffice
        {
            hasSecretStep = withSecret && !wholeCase,
            hasSecretCase = withSecret && wholeCase,
            isOfPersonnel = personnel,
        };
        await office.Host.InitializeAsync();
        // Sign-ins take numbers of the audit log. Those who do the secret work sign in at both offices.
        await office.Host.AsAsync(office.Host.UserWith(Roles.InspectionOfficer, DemoProvince.MainCommittee.Value));
        await office.Host.AsAsync(office.Host.UserWith(Roles.OrganisationHead, DemoProvince.Commune.Value));
        await office.PrepareAsync(wholeCase);
        return office;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var outsider in Outsiders)
        {
            outsider.Api.Dispose();
            outsider.Pages.Dispose();
        }
        await Host.DisposeAsync();
    }

    private async Task PrepareAsync(bool wholeCase)
    {
        await Host
            .Factory.Services.GetRequiredService<DefinitionStore>()
            .ImportAsync(CircleProcedure.Json, publish: true);
        var secretary = await Host.AsAsync(Host.Secretary);
        var administrator = await Host.AsAsync(Host.UserWith(Roles.Administrator));
        var officials = Host.Accounts.Select(account => account.Text("name")).ToHashSet();
        var members = (await secretary.GetAsync($"/api/members?organisation={Host.Cell}").JsonAsync())
            .Items()
            .Where(member => !officials.Contains(member.Text("name")))
            .Select(member => member.GetProperty("id").GetInt32())
            .Take(4)
            .ToArray();
        var concerned = members[0];
        var plain = members[1];
        var formerOfficer = members[2];
        Somebody = members[3];
        var accounts = Host.Factory.Services.GetRequiredService<AccountStore>();
        var password = (await accounts.FindAsync(Host.Secretary))!.PasswordHash;
        foreach (
            var (userName, person) in new[] { ("concerned", concerned), ("plain", plain), ("left", formerOfficer) }
        )
            await accounts.SaveAsync(new Account(userName, password, new PersonId(person), true, userName));

        // this person holds the posts during the reviews, and loses them before the comparison

        (string Role, OrganisationId Organisation)[] formerPosts =
        [
            (Roles.OrganisationOfficer, DemoProvince.MainCommittee),
            (Roles.OrganisationHead, DemoProvince.Commune),
        ];
        if (wholeCase)
        {
            formerPosts = [.. formerPosts, (Roles.InspectionOfficer, DemoProvince.MainCommittee)];
            await Host
                .Factory.Services.GetRequiredService<DefinitionStore>()
                .ImportAsync(RestrictedProcedure.Json, publish: true);
        }
        foreach (var (role, organisation) in formerPosts)
            await administrator
                .PostAsJsonAsync(
                    $"/api/users/{formerOfficer}/posts",
                    new
                    {
                        role,
                        organisation = organisation.Value,
                        from = "2026-01-05",
                    }
                )
                .ApprovedAsync(Host);
        var posts = (await administrator.GetAsync($"/api/users/{formerOfficer}").JsonAsync())
            .Items("posts")
            .Select(post => post.GetProperty("id").GetInt32())
            .ToArray();
        Request = (await Host.NewestRequestAsync()).Split('/')[^1];
        Past = await BeginAsync(secretary, "Người xét xong", outcome: "done");
        (string Who, string UserName, int? Concerned)[] outsiders =
        [
            ("somebody whose posts ended", "left", null),
            ("a member without a post", "plain", null),
            ("the person concerned", "concerned", concerned),
            ("another cell's secretary", Host.UserWith(Roles.CellSecretary, notAt: Host.Cell), null),
            ("an officer of the province", Host.UserWith(Roles.ProvincialOrganisationOfficer), null),
            (
                "who decides on the open way",
                Host.UserWith(Roles.CommitteeSecretary, DemoProvince.MainCommittee.Value),
                null
            ),
            ("the cell's secretary", Host.Secretary, null),
            ("an administrator", Host.UserWith(Roles.Administrator), null),
        ];
        if (isOfPersonnel)
            outsiders =
            [
                .. outsiders,
                ("the commune's inspector", Host.UserWith(Roles.InspectionHead, DemoProvince.Commune.Value), null),
                ("the commune's clerk", Host.UserWith(Roles.Clerk, DemoProvince.Commune.Value), null),
            ];
        else if (wholeCase)
            outsiders =
            [
                .. outsiders,
                (
                    "a sister committee's secretary",
                    Host.UserWith(Roles.CommitteeSecretary, notAt: DemoProvince.MainCommittee.Value),
                    null
                ),
            ];
        var scenes = new List<Scene>();
        foreach (var (who, _, person) in outsiders)
            scenes.Add(await BeginAsync(secretary, $"Người được xét {scenes.Count + 1}", person));
        outsiders =
        [
            .. outsiders,
            (
                "who holds a sitting",
                Host.UserWith(Roles.StandingDeputySecretary, DemoProvince.MainCommittee.Value),
                null
            ),
        ];
        scenes.Add(await SittingAsync(plain, concerned));
        if (wholeCase)
        {
            var (open, past) = await SecretCasesAsync(concerned);
            Past = Past with
            {
                SecretCase = past.SecretCase,
                SecretItem = past.SecretItem,
                SecretDeadline = past.SecretDeadline,
                SecretToken = past.SecretToken,
            };
            scenes =
            [
                .. scenes.Select(scene =>
                    scene with
                    {
                        SecretCase = open.SecretCase,
                        SecretItem = open.SecretItem,
                        SecretDeadline = open.SecretDeadline,
                        SecretToken = open.SecretToken,
                    }
                ),
            ];
        }
        foreach (var post in posts)
            await administrator
                .PostAsJsonAsync($"/api/users/{formerOfficer}/posts/{post}/end", new { to = "2026-01-04" })
                .JsonAsync();

        var found = new List<Outsider>();
        foreach (var ((who, userName, _), scene) in outsiders.Zip(scenes))
        {
            var api = await Host.AsAsync(userName);
            found.Add(
                new(
                    who,
                    userName,
                    (await api.GetAsync("/api/me").JsonAsync()).GetProperty("person").GetInt32(),
                    api,
                    (await PortalSession.SignInAsync(Host, userName)).Client,
                    scene
                )
            );
        }
        Outsiders = found;
        Campaign = await LaunchAsync();
        UnitRequest = await AskCellAsync();
        SharedView = await ShareViewAsync();
        Regulation = await SampleRegulation.UploadAsync(
            await Host.AdministratorAsync(),
            SampleRegulation.UploadAddress("294-QĐ/TW", "2025-05-26"),
            SampleRegulation.Word(SampleRegulation.Lines())
        );
    }

    /// <summary>A sitting with one ordinary item. With a secret case, a restricted item comes before it.</summary>
    private async Task<Scene> SittingAsync(int praised, int concerned)
    {
        var prepare = new Preparation(Host.Factory.Services);
        var committee = DemoProvince.MainCommittee;
        var ordinary = new VoteProcedure("praise", Bodies.FullCommittee);
        var restricted = ordinary with
        {
            Id = "blame",
            Holder = Roles.InspectionOfficer,
            Head = """ "class": "C", "circle": { "never": [] } """,
        };
        await prepare.PublishAsync(ordinary);
        await prepare.PublishAsync(restricted);
        var vote = await prepare.OpenAboutAsync(
            ordinary.Id,
            prepare.Holder(ordinary.Holder, committee),
            DemoProvince.MainCell,
            praised
        );
        var sitting = await prepare.SittingAsync(committee, [vote], Bodies.FullCommittee);
        if (hasSecretCase && !isOfPersonnel)
        {
            var inspector = prepare.Holder(restricted.Holder, committee);
            var secret = await prepare.OpenAboutAsync(restricted.Id, inspector, DemoProvince.MainCell, concerned);
            var commands = Host.Factory.Services.GetRequiredService<SittingCommands>();
            (
                await commands.AddAsync(prepare.Viewer(inspector), sitting.Case, new([secret], SecretText, Before: 1))
            ).ShouldBeNull();
        }
        var deadline = (await prepare.ReadAsync(sitting.Case)).State.WorkItems[sitting.Item].Deadline;
        return new(sitting.Case.Value, sitting.Item, deadline!.Value);
    }

    private async Task<string> LaunchAsync()
    {
        var services = Host.Factory.Services;
        foreach (var procedure in new[] { CampaignProcedures.CongressJson(), CampaignProcedures.CampaignJson() })
            await services.GetRequiredService<DefinitionStore>().ImportAsync(procedure, publish: true);
        var officer = await Host.AsAsync(Host.UserWith(Roles.ProvincialOrganisationOfficer));
        var @case = await officer
            .PostAsJsonAsync(
                "/api/campaigns",
                new
                {
                    procedure = CampaignProcedures.Campaign,
                    organisation = Host.Cell,
                    subject = new { kind = "organisation", organisation = Host.Cell },
                    data = new { },
                }
            )
            .JsonAsync();
        for (var part = 0; part < 2; part++)
        {
            var item = await officer.GetAsync($"/api/work-items/{ACase.FirstItem(@case)}").JsonAsync();
            @case = (
                await officer.CompleteAsync(item, ACase.Examples(item), part == 0 ? "accept" : null).JsonAsync()
            ).GetProperty("case");
        }
        await services.GetRequiredService<CampaignLauncher>().RunAsync();
        return @case.Text("id");
    }

    private async Task<string> AskCellAsync()
    {
        var officer = await Host.AsAsync(Host.UserWith(Roles.OrganisationOfficer, DemoProvince.Commune.Value));
        var request = new
        {
            name = "Số liệu đầu năm",
            questions = new[] { new { text = "Số hộ nghèo" } },
            scope = "chosen",
            units = new[] { Host.Cell },
            due = "2026-06-30",
        };
        var sent = await officer.PostAsJsonAsync("/api/requests", request).JsonAsync();
        await SettleAsync();
        return sent.Text("id");
    }

    /// <summary>The head suspends a case for a restricted reason.</summary>
    public async Task<Guid> SuspendSecretlyAsync() =>
        (await BeginAsync(await Host.AsAsync(Host.Secretary), "Người tạm dừng", outcome: "rest")).Case;

    private async Task<(Scene Open, Scene Past)> SecretCasesAsync(int concerned)
    {
        if (isOfPersonnel)
            await PersonnelScenes.SwitchOnAsync(Host);
        if (isOfPersonnel && !hasSecretCase)
            await PersonnelScenes.IssueOtherPapersAsync(Host.Factory.Services);
        if (!hasSecretCase)
            return (MissingCase(), MissingCase());
        return isOfPersonnel
            ? await PersonnelScenes.AddAsync(Host.Factory.Services, concerned)
            : (await ReviewAsync(concerned, ends: false), await ReviewAsync(Somebody, ends: true));
    }

    private static Scene MissingCase() => new(default, 0, 0) { SecretCase = Guid.CreateVersion7() };

    /// <summary>The inspector opens a review of a member, and claims or completes it.</summary>
    private async Task<Scene> ReviewAsync(int member, bool ends)
    {
        var inspector = await Host.AsAsync(Host.UserWith(Roles.InspectionOfficer, DemoProvince.MainCommittee.Value));
        var opened = await inspector
            .PostAsJsonAsync(
                "/api/cases",
                new
                {
                    procedure = RestrictedProcedure.Id,
                    organisation = Host.Cell,
                    subject = new { kind = "member", id = member },
                    data = new { },
                }
            )
            .JsonAsync();
        await inspector
            .CompleteAsync(
                await inspector.GetAsync($"/api/work-items/{ACase.FirstItem(opened)}").JsonAsync(),
                new JsonObject { ["reason"] = SecretText },
                "accept",
                comment: SecretText
            )
            .JsonAsync();
        var id = opened.Text("id");
        var open = await inspector.GetAsync($"/api/cases/{id}").JsonAsync();
        var scene = new Scene(default, 0, 0)
        {
            SecretCase = Guid.Parse(id),
            SecretItem = ItemOf(open, "examine"),
            SecretDeadline = DeadlineOf(open, "examine"),
            SecretToken = await TokenOfAsync(inspector, id, "examine"),
        };
        var key = scene.KeyOf(TargetIds.Secret);
        if (!ends)
        {
            await inspector.PostAsJsonAsync($"/api/work-items/{key}/claim", new { }).JsonAsync();
            return scene;
        }
        SecretFile = await ScanAsync(inspector);
        await inspector
            .CompleteAsync(
                await inspector.GetAsync($"/api/work-items/{key}").JsonAsync(),
                new JsonObject { ["finding"] = SecretText, ["scan"] = new JsonArray(SecretFile) },
                "done",
                comment: SecretText
            )
            .JsonAsync();
        return scene;
    }

    private static async Task<int> TokenOfAsync(HttpClient reader, string @case, string step) =>
        (await reader.GetAsync($"/api/cases/{@case}/events").JsonAsync())
            .Items()
            .SelectMany(entry => entry.Items("events"))
            .Where(@event => @event.Text("kind") == "token-placed")
            .Select(@event => @event.GetProperty("token"))
            .Single(token => token.Text("node") == step)
            .GetProperty("id")
            .GetInt32();

    private static async Task<string> ScanAsync(HttpClient by)
    {
        using var scan = new ByteArrayContent("%PDF-1.4 kín"u8.ToArray())
        {
            Headers = { ContentType = new MediaTypeHeaderValue("application/octet-stream") },
        };
        return (await by.PostAsync("/api/files?name=kin.pdf", scan).JsonAsync()).Text("id");
    }

    /// <summary>Opens a case and takes it to where an open decision waits.</summary>
    private async Task<Scene> BeginAsync(HttpClient secretary, string name, int? person = null, string? outcome = null)
    {
        var opened = await secretary
            .PostAsJsonAsync(
                "/api/cases",
                new
                {
                    procedure = CircleProcedure.Id,
                    organisation = Host.Cell,
                    subject = new
                    {
                        kind = "applicant",
                        id = person,
                        name,
                        birthDate = "1998-05-17",
                    },
                    data = new { },
                }
            )
            .JsonAsync();
        await secretary
            .CompleteAsync(
                await secretary.GetAsync($"/api/work-items/{ACase.FirstItem(opened)}").JsonAsync(),
                new JsonObject { ["reason"] = "Việc chung" },
                "accept"
            )
            .JsonAsync();
        var officer = await Host.AsAsync(Host.UserWith(Roles.OrganisationOfficer, DemoProvince.MainCommittee.Value));
        var id = opened.Text("id");
        var check = (await secretary.GetAsync($"/api/cases/{id}").JsonAsync()).Items("openWorkItems").Single();
        await officer
            .CompleteAsync(
                await officer.GetAsync($"/api/work-items/{check.Text("id")}").JsonAsync(),
                hasSecretStep ? new JsonObject { ["note"] = SecretText } : [],
                hasSecretStep ? "matter" : "on",
                comment: hasSecretStep ? SecretText : null
            )
            .JsonAsync();
        var open = await secretary.GetAsync($"/api/cases/{id}").JsonAsync();
        var scene = new Scene(Guid.Parse(id), ItemOf(open, "decide"), DeadlineOf(open, "decide"));
        return hasSecretStep ? await LookIntoAsync(scene, outcome) : scene;
    }

    /// <summary>The head claims the restricted task, or completes it if an outcome is given.</summary>
    private async Task<Scene> LookIntoAsync(Scene scene, string? outcome)
    {
        var head = await Host.AsAsync(Host.UserWith(Roles.OrganisationHead, DemoProvince.Commune.Value));
        var open = await head.GetAsync($"/api/cases/{scene.Case}").JsonAsync();
        scene = scene with
        {
            SecretItem = ItemOf(open, "review"),
            SecretDeadline = DeadlineOf(open, "review"),
            SecretToken = await TokenOfAsync(head, scene.Case.ToString(), "review"),
        };
        if (outcome is null)
        {
            await head.PostAsJsonAsync($"/api/work-items/{scene.KeyOf(TargetIds.Secret)}/claim", new { }).JsonAsync();
            return scene;
        }
        SecretFile = await ScanAsync(head);
        await head.CompleteAsync(
                await head.GetAsync($"/api/work-items/{scene.KeyOf(TargetIds.Secret)}").JsonAsync(),
                new JsonObject
                {
                    ["finding"] = SecretText,
                    ["scan"] = new JsonArray(SecretFile),
                    ["again"] = "2026-06-01",
                },
                outcome,
                comment: SecretText
            )
            .JsonAsync();
        return scene;
    }

    private static int ItemOf(JsonElement @case, string step) =>
        int.Parse(
            @case
                .Items("openWorkItems")
                .Single(item => item.GetProperty("step").Text("id") == step)
                .Text("id")
                .Split('-')[^1],
            CultureInfo.InvariantCulture
        );

    private static int DeadlineOf(JsonElement @case, string step) =>
        @case.Items("deadlines").Single(deadline => deadline.Text("of") == step).GetProperty("id").GetInt32();

    private async Task<string> ShareViewAsync()
    {
        var view = new
        {
            name = "Chờ ở đâu",
            query = new { procedure = CircleProcedure.Id },
            sharedWith = Roles.CommitteeSecretary,
            onDashboard = true,
            inBrief = true,
        };
        var administrator = await Host.AdministratorAsync();
        return (await administrator.PostAsJsonAsync("/api/statistics/views", view).JsonAsync()).Text("id");
    }
}
