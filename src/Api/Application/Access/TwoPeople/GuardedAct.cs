using System.Text.Json.Serialization;
using Procedures.Running;

namespace Procedures.Api.Application.Access.TwoPeople;

/// <summary>An act that is stored until a second person approves it. Each kind is declared beside its command.</summary>
internal abstract record GuardedAct(
    [property: JsonPropertyOrder(-1), JsonIgnore(Condition = JsonIgnoreCondition.Never)] GuardedKind Kind
)
{
    public string ToJson() => JsonSerializer.Serialize(this, GetType(), CaseJson.Options);
}

/// <summary>Requests store these names.</summary>
internal enum GuardedKind
{
    User,
    HandOut,
    Contacts,
    Publish,
    UndoPublication,
    Override,
    Register,
    Seats,
    ConfirmImport,
    UndoImport,
    MoveCases,
    UndoCaseMove,
    EarlierRecords,
}
