using System.Data.Common;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Procedures.Api.Storage.Database;

/// <summary>Removes NUL from the texts of a query. PostgreSQL does not accept NUL, and its error would look like a broken database.</summary>
internal sealed class WithoutNul : DbCommandInterceptor
{
    public override ValueTask<InterceptionResult<DbDataReader>> ReaderExecutingAsync(
        DbCommand command,
        CommandEventData eventData,
        InterceptionResult<DbDataReader> result,
        CancellationToken cancellationToken = default
    )
    {
        foreach (DbParameter parameter in command.Parameters)
            if (parameter.Value is string text && text.Contains('\0', StringComparison.Ordinal))
                parameter.Value = Call.Plain(text);
        return ValueTask.FromResult(result);
    }
}
