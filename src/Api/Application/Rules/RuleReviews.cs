using System.ComponentModel.DataAnnotations;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Rules;
using Procedures.Overrides;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Rules;

/// <summary>A regulation in force, and the values that still cite one that it replaced.</summary>
/// <param name="Text">number and date of the regulation in force: "208-QĐ/TW, 26-7-2026"</param>
public sealed record RuleReviewView(string Text, IReadOnlyList<ValueToReviewView> Values);

/// <param name="Basis">the replaced regulation, with its article</param>
public sealed record ValueToReviewView(string Kind, string Key, string Words, string Basis);

/// <param name="Article">where the regulation in force says it; null: papers cite the text as a whole</param>
public sealed record ReviewedValue(string? Kind, string? Key, string? Article);

public sealed record ReviewRequest([Required] IReadOnlyList<ReviewedValue?>? Values);

/// <param name="Confirmed">values that somebody had confirmed before are not counted</param>
public sealed record ValuesConfirmed(int Confirmed);

/// <summary>
/// Lists the values whose regulation has been replaced, and lets the office confirm them.
/// A confirmation is an ordinary override: the same content, with the regulation in force as its basis.
/// </summary>
[Singleton]
public sealed class RuleReviews(ReferenceDataCache referenceData, OverrideCommands overrides, CaseClock clock)
{
    public const int MaxArticleLength = 100;

    private static readonly Refusal NoneChosen = Refusal.Invalid(
        "values",
        "Đề nghị chọn ít nhất một giá trị.",
        "Choose at least one value."
    );
    private static readonly Refusal ArticleTooLong = Refusal.Invalid(
        "values",
        $"Điều, khoản ghi tối đa {MaxArticleLength} ký tự.",
        $"The article reference cannot be longer than {MaxArticleLength} characters."
    );

    /// <param name="Held">the item's content today</param>
    private sealed record Outdated(OverridableItem Thing, ContentPeriod Held, Generation InForce);

    /// <summary>The longest list comes first.</summary>
    public IReadOnlyList<RuleReviewView> List(Language language)
    {
        var context = referenceData.Current.ContextOn(clock.Today);
        return
        [
            .. from item in OverrideKinds.All.Where(kind => kind.HasBasis).SelectMany(context.All)
            let outdated = OutdatedOf(item, context)
            where outdated is not null
            let description = item.Kind.DescribeContent(item.Key, outdated.Held.Content, context).In(language)
            let value = new ValueToReviewView(item.Kind.Id, item.Key, description, outdated.Held.Basis!.Citation)
            group value by outdated.InForce into values
            orderby values.Count() descending
            select new RuleReviewView(values.Key.AsBasis(null).ToString(), [.. values]),
        ];
    }

    /// <summary>Returns the text that has replaced the legal basis of the rule's current value, or null.</summary>
    public string? ReplacementOf(string rule)
    {
        var current = referenceData.Current;
        return current.Rules.TryAt(rule, clock.Today, out var value, current.Province)
            ? current.Rules.Regulations.FindReplacement(value.Basis, clock.Today)?.AsBasis(null).ToString()
            : null;
    }

    /// <summary>Confirms all chosen values or none.</summary>
    public async Task<Result<ValuesConfirmed>> ConfirmAsync(
        Viewer viewer,
        ReviewRequest request,
        CancellationToken cancel = default
    )
    {
        if (!viewer.MayEditRules())
            return Refusal.NotAllowed;
        ReviewedValue[] chosen = [.. (request.Values ?? []).OfType<ReviewedValue>()];
        if (chosen.Length == 0)
            return NoneChosen;
        if (chosen.Any(value => value.Article?.Trim().Length > MaxArticleLength))
            return ArticleTooLong;

        await referenceData.RefreshAsync(cancel);
        var context = referenceData.Current.ContextOn(clock.Today);
        var entries = new List<OverrideEntry>();
        foreach (var value in chosen.DistinctBy(value => (value.Kind, value.Key)))
        {
            if (
                OverrideKinds.Find(value.Kind ?? "") is not { } kind
                || context.Find(kind, value.Key ?? "") is not { } item
            )
                return Refusals.NotFound;
            if (OutdatedOf(item, context) is { } outdated)
                entries.Add(Confirmation(outdated, value.Article, context.Layer.Last + 1 + entries.Count, viewer));
        }

        var refusal =
            entries.Count == 0 ? null : await overrides.AddAsync(viewer, entries, lastSeenEntry: null, cancel);
        return refusal is null ? new ValuesConfirmed(entries.Count) : refusal;
    }

    private static Outdated? OutdatedOf(OverridableItem item, OverrideContext context) =>
        item.On(context.Today) is { } period
        && context.Rules.Regulations.FindReplacement(period.Basis, context.Today) is { } inForce
            ? new(item, period, inForce)
            : null;

    /// <summary>The entry covers the days on which both the value and the new regulation apply, so no day gets another value.</summary>
    private OverrideEntry Confirmation(Outdated outdated, string? article, int number, Viewer viewer)
    {
        var (item, period, inForce) = outdated;
        var from = period.From > inForce.FirstDay ? period.From.Value : inForce.FirstDay;
        var basis = inForce.AsBasis(article.TrimOrNull());
        return new(number, item.Kind.Id, item.Key, from, period.To, period.Content)
        {
            Basis = basis,
            State = Confidence.Confirmed,
            Reason = $"Đã đối chiếu với {basis}: giá trị không đổi.",
            Over = item.ShippedAsJson,
            ByName = viewer.Name,
            At = clock.Now,
        };
    }
}
