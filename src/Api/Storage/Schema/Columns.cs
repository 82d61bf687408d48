using Microsoft.EntityFrameworkCore.Storage.ValueConversion;

namespace Procedures.Api.Storage.Schema;

/// <summary>Converts our own types to column values. Both databases sort these values in the same order as the program.</summary>
internal sealed class CaseIdAsUuid() : ValueConverter<CaseId, Guid>(id => id.Value, value => new CaseId(value));

/// <summary>SQLite has no uuid type. The id is stored as 16 big-endian bytes, so that later ids sort later.</summary>
internal sealed class CaseIdAsBytes()
    : ValueConverter<CaseId, byte[]>(id => id.Value.ToByteArray(true), bytes => new CaseId(new Guid(bytes, true)));

internal sealed class PersonIdAsNumber() : ValueConverter<PersonId, int>(id => id.Value, value => new PersonId(value));

internal sealed class OrganisationIdAsNumber()
    : ValueConverter<OrganisationId, int>(id => id.Value, value => new OrganisationId(value));

internal sealed class InstantAsMilliseconds()
    : ValueConverter<Instant, long>(instant => instant.Milliseconds, value => new Instant(value));

internal sealed class EnumAsId<T>() : ValueConverter<T, string>(member => member.ToId(), id => EnumIds.Parse<T>(id))
    where T : struct, Enum;
