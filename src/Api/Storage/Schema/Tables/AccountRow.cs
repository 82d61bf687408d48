using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>An account that can sign in, with a local password or through an identity provider.</summary>
internal sealed class AccountRow
{
    public required string UserName { get; init; }
    public string? PasswordHash { get; init; }
    public PersonId Person { get; init; }
    public bool Enabled { get; init; }
    public string? Issuer { get; init; }

    /// <summary>The provider's id for the person. An address may change, but this id never does.</summary>
    public string? Sub { get; init; }

    /// <summary>Every session carries this stamp. Changing it ends all sessions.</summary>
    public required string Stamp { get; init; }

    /// <summary>The password was handed out by somebody else. It is valid only for choosing one's own password.</summary>
    public bool OneTime { get; init; }

    /// <summary>When the one-time password expires; null: never.</summary>
    public Instant? OneTimeUntil { get; init; }

    /// <summary>This column and the next two hold the <see cref="Access.SecondFactor"/>. Null if there is none.</summary>
    public string? TotpSecret { get; init; }
    public long? TotpStep { get; init; }

    /// <summary>Separated by spaces.</summary>
    public string? RecoveryHashes { get; init; }

    public string? RecoveryAddress { get; init; }

    /// <summary>The JSON of <see cref="Access.Unconfirmed"/>. Null if restricted content is not locked.</summary>
    public string? Unconfirmed { get; init; }

    /// <summary>Position in the list of demo accounts.</summary>
    public int Place { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<AccountRow>
    {
        public void Configure(EntityTypeBuilder<AccountRow> builder)
        {
            builder.ToTable("accounts").HasKey(row => row.UserName);
            builder.Property(row => row.Stamp).HasDefaultValue("");
            builder.Property(row => row.OneTime).HasDefaultValue(false);
            builder.HasIndex(row => row.Place).HasFilter("place > 0");
            // a write replaces an account only by this index, so it fails on the key if the user name is another person's
            builder.HasIndex(row => new { row.Person, row.UserName }).IsUnique();
            builder.HasIndex(row => new { row.Issuer, row.Sub }).IsUnique();
        }
    }
}

internal sealed class SettingRow
{
    public required string Name { get; init; }
    public required string Value { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<SettingRow>
    {
        public void Configure(EntityTypeBuilder<SettingRow> builder) =>
            builder.ToTable("settings").HasKey(row => row.Name);
    }
}

/// <summary>A recurring job. Quartz only provides the timer. This row stores when the job is due next.</summary>
internal sealed class ScheduleRow
{
    public required string Name { get; init; }
    public Instant NextDue { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<ScheduleRow>
    {
        public void Configure(EntityTypeBuilder<ScheduleRow> builder) =>
            builder.ToTable("schedules").HasKey(row => row.Name);
    }
}

/// <summary>A key that protects cookies and forms. All hosts share these keys.</summary>
internal sealed class DataProtectionKeyRow
{
    public required string Name { get; init; }
    public required string Xml { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<DataProtectionKeyRow>
    {
        public void Configure(EntityTypeBuilder<DataProtectionKeyRow> builder) =>
            builder.ToTable("data_protection_keys").HasKey(row => row.Name);
    }
}
