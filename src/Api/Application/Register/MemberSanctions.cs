using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Register;
using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Api.Application.Register;

/// <summary>A sanction on a member's page.</summary>
/// <param name="DecidedBy">"Ban thường vụ Đảng ủy xã Mẫu"</param>
/// <param name="Until">its last day; null: it does not lapse</param>
/// <param name="State">in-force, lapsed, annulled or changed</param>
public sealed record SanctionView(
    string Grade,
    string GradeName,
    string? DecidedBy,
    string? DecisionNo,
    DateOnly? SignedOn,
    DateOnly From,
    DateOnly? Until,
    string State,
    string StateWords
);

/// <summary>
/// Adds a person's sanctions to the page for viewers who may see them. For everybody else the page looks as if there were none.
/// </summary>
[Singleton]
public sealed class MemberSanctions(SanctionStore store, ViewContexts views)
{
    public async Task<MemberPageView> AddToPageAsync(
        Viewer viewer,
        MemberPageView page,
        Language language,
        CancellationToken cancel = default
    )
    {
        var context = views.Context(viewer, language);
        // Read the sanctions for every viewer, so that the response time reveals nothing.
        var sanctions = await store.ListForPersonAsync(new PersonId(page.Member.Id), cancel);
        var visibility = viewer.SanctionsAt(
            new OrganisationId(page.Member.Cell.Id),
            context.Organisations,
            context.Today
        );
        if (visibility == SanctionVisibility.Nothing)
            return page;
        var shown =
            from sanction in sanctions
            let replacement = sanctions.FirstOrDefault(later => later.Replaces == sanction.Record.Id)?.Record
            where IsShown(sanction.Record, replacement, visibility, context.Today)
            select ViewOf(sanction.Record, replacement, context);
        return page with { Sanctions = [.. shown.Reverse()] };
    }

    /// <summary>A replaced row is shown only if the grade changed. A row that only adds the day of announcement is not a new sanction.</summary>
    private static bool IsShown(
        RegisterRecord sanction,
        RegisterRecord? replacement,
        SanctionVisibility visibility,
        DateOnly today
    ) =>
        replacement is null
            ? visibility.MayRead(sanction, today)
            : visibility == SanctionVisibility.All && Sanctions.GradeOf(replacement) != Sanctions.GradeOf(sanction);

    private static SanctionView ViewOf(RegisterRecord sanction, RegisterRecord? replacement, ViewContext context)
    {
        Value FieldValue(string field) => Value.GetValue(sanction.Data, field);
        var place =
            FieldValue("at").Whole is { } at && context.Organisations.Find(new OrganisationId(at)) is { } organisation
                ? context.OrganisationName(organisation.Id)
                : null;
        var body = FieldValue("body").Print() is { Length: > 0 } id
            ? context.Organisations.Bodies.LabelOf(id).In(context.Language)
            : null;
        var (state, stateLabel) = replacement switch
        {
            not null => (
                "changed",
                context.Say(
                    $"Đã đổi thành {Sanctions.NameOf(Sanctions.GradeOf(replacement)).Vi.ToLowerInvariant()}",
                    $"Changed to {Sanctions.NameOf(Sanctions.GradeOf(replacement)).En.ToLowerInvariant()}"
                )
            ),
            _ when sanction.State == RegisterRecord.Annulled => ("annulled", context.Say("Đã xóa bỏ", "Annulled")),
            _ when Sanctions.IsInForce(sanction, context.Today) => (
                "in-force",
                context.Say("Còn hiệu lực", "In force")
            ),
            _ => ("lapsed", context.Say("Đã hết hiệu lực", "Lapsed")),
        };
        var grade = Sanctions.GradeOf(sanction);
        return new(
            grade,
            context.Say(Sanctions.NameOf(grade)),
            string.Join(", ", new[] { body, place }.OfType<string>()) is { Length: > 0 } by ? by : null,
            FieldValue("decisionNo").Print() is { Length: > 0 } number ? number : null,
            FieldValue("signedOn").Day,
            sanction.From,
            sanction.To,
            state,
            stateLabel
        );
    }
}
