using Procedures.Api.Storage.Access;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>Finds a person whom a request names by number or by sign-in name.</summary>
[Singleton]
public sealed class PersonLookup(AccountStore accounts)
{
    public static readonly Refusal Unknown = Refusal.ForField(
        "to",
        "unknown-person",
        new("Không có người dùng này.", "User not found.")
    );

    public async Task<PersonId?> FindAsync(JsonElement to) =>
        to.ValueKind switch
        {
            JsonValueKind.Number when to.TryGetInt32(out var id) => new PersonId(id),
            JsonValueKind.String when int.TryParse(to.GetString(), out var id) => new PersonId(id),
            JsonValueKind.String => (await accounts.FindAsync(to.GetString()!))?.Person,
            _ => null,
        };
}
