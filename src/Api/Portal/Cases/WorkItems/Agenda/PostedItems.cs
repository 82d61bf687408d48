using Procedures.Api.Application.Meetings.Sittings;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Api.Portal.Cases.WorkItems.Agenda;

/// <summary>Reads the items from the forms of a sitting, into the shape that the API takes.</summary>
internal static class PostedItems
{
    private static readonly string[] Counts = [VoteSheetFields.For, VoteSheetFields.Against, VoteSheetFields.NoOpinion];

    public static string CheckboxNameOf(string body) => $"agenda.{body}";

    public static string OrderInputNameOf(string body, object item) => $"order.{body}.{item}";

    public static string PathOf(SittingItemView item) => FieldPath.Row(SittingFields.Items, item.Position!.Value - 1);

    public static string KeyInputNameAt(string path) => FieldPath.Name(FieldPath.Under(path, SittingFields.Item));

    public static string TreatmentPathOf(SittingItemView item) => FieldPath.Under(PathOf(item), ItemTreatments.Field);

    /// <param name="fields">the values of the workflow's own fields</param>
    public static JsonElement AddTo(JsonElement fields, SittingFormView? sitting, IFormCollection form)
    {
        if (sitting?.Waiting is not null)
            return FormEdits.Put(
                fields,
                SittingFields.Items,
                ReadTickedItems(Value.TextAt(fields, SittingFields.Body) ?? sitting.Body, form)
            );
        if (sitting?.Votes is { } votes)
            return FormEdits.Put(
                fields,
                SittingFields.Items,
                new JsonArray([.. votes.Select(vote => ReadVote(vote, form))])
            );
        if (sitting?.Items is not { } items)
            return fields;

        var data = JsonNode.Parse(fields.GetRawText())!;
        foreach (var member in (data[MeetingFields.Roll] as JsonArray ?? []).OfType<JsonObject>())
            member[MeetingFields.State] ??= member[MeetingFields.Reason] is null
                ? RollStates.Absent
                : RollStates.Excused;
        data[SittingFields.Items] = new JsonArray([.. items.Select(item => ReadEntry(item, form))]);
        return JsonSerializer.SerializeToElement(data);
    }

    /// <summary>Returns an error for each item whose counts would be refused, at its path in the form.</summary>
    public static FormErrors ErrorsOf(
        IEnumerable<SittingItemView> dryRunItems,
        SittingFormView sitting,
        Language language
    )
    {
        var errors = FormErrors.None;
        foreach (var item in dryRunItems.Where(item => item is { Fate: ItemResult.Open, Note: not null }))
        {
            var vote = sitting.Votes?.FirstOrDefault(vote => vote.Item.Id == item.Id)?.Item;
            var name = vote?.Name ?? $"{new Text("Mục", "Item").In(language)} {item.Position}";
            errors = errors.With(PathOf(vote ?? item), $"{name}: {item.Note}");
        }
        return errors;
    }

    /// <summary>
    /// If two items have the same number, the one further down the page comes first, so an item that is moved up gets
    /// the position that was typed.
    /// </summary>
    private static JsonArray ReadTickedItems(string body, IFormCollection form) =>
        new([
            .. form[CheckboxNameOf(body)]
                .Index()
                .OrderBy(tick => TypedNumber.ReadCount(form[OrderInputNameOf(body, tick.Item!)]) ?? int.MaxValue)
                .ThenByDescending(tick => tick.Index)
                .Select(tick => new JsonObject { [SittingFields.Item] = tick.Item }),
        ]);

    /// <summary>Reads a waiting vote by its key, because other votes may have come or gone since the page was shown.</summary>
    private static JsonObject ReadVote(ItemFormView vote, IFormCollection form)
    {
        var key = vote.Item.Id.ToString();
        var shownAt = Enumerable
            .Range(0, AgendaItem.MaxPerAgenda)
            .Select(row => FieldPath.Row(SittingFields.Items, row))
            .FirstOrDefault(path => form[KeyInputNameAt(path)] == key);
        var entry = shownAt is null
            ? []
            : JsonNode.Parse(PostedForm.ReadAt(vote.Fields, form, shownAt).GetRawText())!.AsObject();
        entry[SittingFields.Item] = key;
        entry[ItemTreatments.Field] = Counts.Any(entry.ContainsKey)
            ? ItemTreatments.Separate
            : ItemTreatments.NotCalled;
        return entry;
    }

    /// <summary>
    /// An item that the page did not show was added meanwhile. It then needs a separate count, so that it is not
    /// overlooked.
    /// </summary>
    private static JsonNode ReadEntry(ItemFormView item, IFormCollection form)
    {
        var entry = JsonNode.Parse(PostedForm.ReadAt(item.Fields, form, PathOf(item.Item)).GetRawText())!;
        entry[SittingFields.Item] = item.Item.Id.ToString();
        entry[ItemTreatments.Field] = form[FieldPath.Name(TreatmentPathOf(item.Item))].FirstOrDefault()
            ?? ItemTreatments.Separate;
        return entry;
    }
}
