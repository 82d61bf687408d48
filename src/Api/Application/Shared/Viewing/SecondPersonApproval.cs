using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Application.Shared.Viewing;

/// <summary>A second person's consent. It is passed along with the action that it allows.</summary>
/// <param name="Change">what the second person has read</param>
/// <param name="By">null: the server's operator</param>
/// <param name="RecordAsync">closes the request in the transaction of the approved action</param>
internal sealed record SecondPersonApproval(AccessChange Change, PersonId? By, Func<ITransaction, Task> RecordAsync);
