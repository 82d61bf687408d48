using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Requests;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>The context of one action in a storm: the request sender, a random generator and the case.</summary>
internal sealed class Turn(Desk desk, Dice dice, CaseId? about = null)
{
    public const string Reason = "Theo ý kiến của cấp ủy";

    public Desk Desk => desk;

    public Dice Dice => dice;

    public Office Office => desk.Office;

    public Staff Staff => desk.Staff;

    public OrganisationDirectory Tree => Office.Tree;

    public DateOnly Today => Office.Today;

    /// <summary>As it is stored now.</summary>
    public CaseState Case => desk.Cases[about!.Value];

    public Definition Definition => Office.Reference.Definitions.Find(Case.DefinitionVersion)!.ForCase(Case);

    public string CasePath => $"/api/cases/{Case.Id}";

    public PersonId Handler => Staff.HandlerOf(Case);

    public PersonId Anybody => dice.Pick(Staff.Posts)!.Person;

    public OrganisationId AnyCell => AnyOrganisation(OrganisationTypes.IsCell);

    public OrganisationId AnyCommittee => AnyOrganisation(type => !OrganisationTypes.IsCell(type));

    /// <summary>Mostly today. People also enter things days or months later.</summary>
    public DateOnly RecentDay => dice.Chance(60) ? Today : Today.AddDays(-dice.Between(1, dice.OneOf(5, 30, 150)));

    public Turn About(CaseId other) => new(desk, dice, other);

    /// <summary>An open work item that fits, or else any other; null when the case has none.</summary>
    public WorkItem? Item(Func<WorkItem, bool>? fits = null) =>
        dice.Pick(Case.WorkItems.Values.Where(item => fits?.Invoke(item) != false))
        ?? Case.WorkItems.Values.FirstOrDefault();

    public bool IsRestricted(WorkItem item) =>
        Case.Class.IsNeedToKnow() || Definition.Step(item.Step).Class.IsNeedToKnow();

    /// <summary>Without an item it is the key of one that was done long ago.</summary>
    public string KeyOf(WorkItem? item) => new WorkItemKey(Case.Id, item?.Id ?? 2).ToString();

    public string PathOf(WorkItem? item) => $"/api/work-items/{KeyOf(item)}";

    public Task<Reply> GetAsync(PersonId by, string path) => desk.ReadAsync(by, path);

    public Task<Reply> PostAsync(PersonId by, string path, object? body = null) =>
        SendAsync(by, HttpMethod.Post, path, body ?? new { });

    public Task<Reply> SendAsync(PersonId by, HttpMethod method, string path, object? body = null) =>
        desk.WriteAsync(new(by, method, path, body), about);

    /// <summary>Posts as the administrator. A second person approves the request if needed.</summary>
    public async Task<Reply> AdministerAsync(string path, object? body = null) =>
        await ApproveAsync(Staff.Administrator, await PostAsync(Staff.Administrator, path, body));

    /// <summary>Approves the request that a reply announces. Any other reply is returned as it is.</summary>
    public async Task<Reply> ApproveAsync(PersonId requester, Reply reply)
    {
        if (reply.Code != "awaits-approval")
            return reply;
        var newest = (await GetAsync(requester, "/api/approvals")).Rows()[0];
        return await PostAsync(Staff.Approver, $"/api/approvals/{newest.GetProperty("number")}/approve");
    }

    /// <summary>What was offered may be refused only for something that the person has typed.</summary>
    public void ShouldAccept(Reply reply, string offered) =>
        Office.Findings.AddUnless(
            reply.IsDone || reply.WrongFields.Length > 0,
            $"what is offered is refused: {offered}, {reply.Code}",
            () => $"{(about is { } id ? desk.Cases.LabelOf(id) : "")} {reply.Words}"
        );

    private OrganisationId AnyOrganisation(Func<string, bool> isOfType) =>
        dice.Pick(
            Tree.All.Where(organisation => organisation.Exists(Today) && isOfType(Tree.TypeAt(organisation.Id, Today)))
        )!.Id;
}
