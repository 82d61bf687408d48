using Procedures.Definitions;

namespace Procedures.Campaigns;

/// <summary>Reads the campaign settings of a step from the workflow file.</summary>
internal static class CampaignReader
{
    private static readonly string[] ScopeProperties = ["organisations", "members", "rows"];

    public static Campaign Read(Source activity)
    {
        var milestones = activity["milestones"].Input;
        var campaign = new Campaign
        {
            Opens = [.. activity["opens"].Input.Items.Select(ReadOpens).OfType<Opens>()],
            Adopts = activity["adopts"].Input.Flag,
            Excluded = [.. activity["excluded"].Input.Items.Select(ReadNamed).OfType<Named>()],
            On = activity["on"].Input.Term,
            Milestones = [.. milestones.Items.Select(ReadMilestone)],
            Done = activity["done"].Input.Condition,
            Results = [.. activity["results"].Input.Items.Select(ReadNamed).OfType<Named>()],
            Waits = activity["waits"].Input.Text is { Length: > 0 } waits ? waits : Campaign.All,
            Until = activity["until"].Input.Term,
            Counted = activity["counted"].Input.ReadLocalizedText(),
            Group = activity["group"].Input.Term,
            Groups = activity["groups"].Input.Text,
            Noted = ReadNotedExclusion(activity["noted"].Input),
            Structure = [.. activity["structure"].Input.Items.Select(ReadNamed).OfType<Named>()],
            Table = ReadTable(activity["table"].Input),
            Plan = activity["plan"].Input.Text is { Length: > 0 } plan ? plan : null,
        };
        if (campaign.Opens.IsEmpty && activity["opens"].Input.IsNothing)
            activity["opens"]
                .ReportError("Chưa chọn quy trình để mở cho cấp dưới.", "Choose a procedure for the sub-cases.");
        if (campaign.Milestones.Length > Campaign.MaxMilestones)
            milestones.ReportError(
                $"Nhiều nhất {Campaign.MaxMilestones} mốc.",
                $"You can add up to {Campaign.MaxMilestones} milestones."
            );
        if (campaign.Structure.Length > Campaign.MaxStructureConditions)
            activity["structure"]
                .ReportError(
                    $"Nhiều nhất {Campaign.MaxStructureConditions} mục cơ cấu.",
                    $"The breakdown can have up to {Campaign.MaxStructureConditions} conditions."
                );
        if (campaign.Structure.Count(named => named.People is not null) > StructureMark.MaxPeopleConditions)
            activity["structure"]
                .ReportError(
                    $"Nhiều nhất {StructureMark.MaxPeopleConditions} mục cơ cấu đếm số người.",
                    $"Up to {StructureMark.MaxPeopleConditions} conditions in the breakdown can count people."
                );
        if (campaign.Plan is { } compared && campaign.Milestones.All(milestone => milestone.Id != compared))
            activity["plan"].ReportError($"Không có mốc “{compared}”.", $"There is no milestone “{compared}”.");
        return campaign;
    }

    private static Opens? ReadOpens(Source source)
    {
        var procedure = source["procedure"].RequiredText("procedure");
        return ReadScope(source["for"]) is { } found
            ? new Opens(procedure, found, source["under"].Text, source["data"].Terms)
            : null;
    }

    /// <summary>Reads for whom cases are opened: organisations, members, or rows of the case itself.</summary>
    internal static CampaignScope? ReadScope(Source scope)
    {
        if (scope.IsNothing || !scope.IsObject || ScopeProperties.Count(name => !scope[name].IsNothing) != 1)
        {
            scope.ReportError(
                "Cho ai: chọn đúng một cách, là các tổ chức, các đảng viên hoặc danh sách của hồ sơ này.",
                "Choose exactly one scope: organisations, members or a list in this case."
            );
            return null;
        }
        if (scope["rows"] is { IsNothing: false } rows)
            return new RowsAt(rows.RequiredText("rows"));
        if (scope["members"] is { IsNothing: false } members)
            return members.Condition is { } ofMembers ? new MembersIn(ofMembers) : null;
        return scope["organisations"].Condition is { } ofOrganisations ? new OrganisationsIn(ofOrganisations) : null;
    }

    private static Named? ReadNamed(Source source)
    {
        var id = source["id"].RequiredText("id");
        if (source["when"].IsNothing)
            source["when"].ReportError("Thiếu điều kiện.", "The condition is missing.");
        var most = source["most"];
        return source["when"].Condition is not { } when
            ? null
            : new Named(id, source.Label(id), when)
            {
                Of = source["of"].Text,
                People = source["people"].Term,
                Most = most.IsObject
                    ? new Most(
                        most["rule"].RequiredText("rule"),
                        most["among"].Texts is { IsEmpty: false } among ? among : [id]
                    )
                    : null,
            };
    }

    private static NotedExclusion? ReadNotedExclusion(Source source)
    {
        if (!source.IsObject)
            return null;
        return new NotedExclusion(
            source["record"].RequiredText("record"),
            source["values"].Terms,
            source["reason"].RequiredText("reason")
        );
    }

    private static UnitTable? ReadTable(Source source) =>
        source.IsObject
            ? new(source["save"].ReadLocalizedText(), [.. source["columns"].Items.Select(ReadColumn)])
            : null;

    private static UnitColumn ReadColumn(Source source)
    {
        var id = source["id"].RequiredText("id");
        var of = source["of"].RequiredText("of");
        return new(id, source.Label(id), of, source["typed"].Text is { Length: > 0 } typed ? typed : of);
    }

    private static Milestone ReadMilestone(Source source)
    {
        var id = source["id"].RequiredText("id");
        if (source["reached"].IsNothing)
            source["reached"].ReportError("Thiếu bước đạt mốc này.", "Choose the step that completes this milestone.");
        return new Milestone(
            id,
            source.Label(id),
            source["late"].ReadLocalizedText(),
            source["due"].Term,
            source["reached"].Texts,
            StepReader.ReadWhoList(source["who"]),
            source["ladder"].Text
        )
        {
            When = source["when"].Condition,
            Unless = source["unless"].Condition,
            Of = source["of"].Text,
        };
    }
}
