using Npgsql.Internal;
using Npgsql.Internal.Postgres;

// Npgsql accepts already encoded bytes only from a plug-in. Its plug-in API may change with each major version.
#pragma warning disable NPG9001

namespace Procedures.Api.Storage.Database;

/// <summary>Makes Npgsql send the bytes of a <see cref="ValueList"/> unchanged, as the array type of its parameter.</summary>
internal sealed class PostgresLists : PgTypeInfoResolverFactory, IPgTypeInfoResolver
{
    public override IPgTypeInfoResolver CreateResolver() => this;

    public override IPgTypeInfoResolver? CreateArrayResolver() => null;

    public PgTypeInfo? GetTypeInfo(Type? type, DataTypeName? dataTypeName, PgSerializerOptions options) =>
        type == typeof(ValueList) && dataTypeName is { } array
            ? PgConcreteTypeInfo.Create(options, new Converter(), array)
            : null;

    private sealed class Converter : PgStreamingConverter<ValueList>
    {
        protected override Size BindValue(in BindContext context, ValueList value, ref object? writeState) =>
            value.Bytes.Length;

        public override void Write(PgWriter writer, ValueList value) => writer.WriteBytes(value.Bytes.Span);

        public override ValueTask WriteAsync(
            PgWriter writer,
            ValueList value,
            CancellationToken cancellationToken = default
        ) => writer.WriteBytesAsync(value.Bytes, cancellationToken);

        public override ValueList Read(PgReader reader) => throw new NotSupportedException();

        public override ValueTask<ValueList> ReadAsync(
            PgReader reader,
            CancellationToken cancellationToken = default
        ) => throw new NotSupportedException();
    }
}
